# A cluster, as Hearth builds it: hearth apply THIS-FILE. No secret belongs in here.
schema: 1
network:
  subnet: 192.168.
  vip: not an IP
nodes:
  - name: first

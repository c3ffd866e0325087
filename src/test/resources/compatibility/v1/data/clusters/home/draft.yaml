# A cluster, as Hearth builds it: hearth apply THIS-FILE. No secret belongs in here.
schema: 1
name: home
network:
  subnet: 192.168.5.0/24
  gateway: 192.168.5.1
  dns: [192.168.5.1]
  dhcp: 192.168.5.100-192.168.5.150
  vip: 192.168.5.200
  pool: 192.168.5.201-192.168.5.220
ssh:
  user: homelab
  login: password
nodes:
  - name: node1
    host: 192.168.5.11
  - name: node2
    host: 192.168.5.12
  - name: node3
    host: 192.168.5.13
  - name: node4
    host: 192.168.5.14
    role: agent
certificates:
  domain: home.example.com
  email: admin@example.com
  provider: route53
  route53:
    access-key-id: AKIAIOSFODNN7EXAMPLE
git:
  place: git@git.example.com:home/cluster.git
recovery:
  kept-at: USB stick
services:
  - name: nas
    address: 192.168.5.30
    port: 5000
advanced:
  registries:
    ghcr.io: ['http://192.168.5.1:5000']

schema: 1
name: office
network:
  subnet: 10.20.0.0/24
  gateway: 10.20.0.1
  dns: [10.20.0.2, 10.20.0.3]
  dhcp: 10.20.0.100-10.20.0.150
  reserved: 10.20.0.40-49
  vip: 10.20.0.200
  pool: 10.20.0.208/28
  traefik: 10.20.0.210
  api-name: k3s.office.example.com
ssh:
  user: admin
  port: 2200
  login: key
  key: ~/.ssh/office
  sudo: password
  jump: gate@bastion.example.com:2022
nodes:
  - {name: alpha, host: 10.20.0.11, role: server, adopted: yes}
  - {name: beta, host: beta.office.example.com, address: 10.20.0.12, interface: enp3s0, adopted: no}
  - name: gamma
    host: 10.20.0.13
    role: agent
    ssh: {user: root, port: 22, login: agent, key: ~/.ssh/gamma.pub, sudo: none, jump: none}
scope: platform
certificates:
  domain: office.example.com
  email: admin@example.com
  provider: route53
  route53: {access-key-id: AKIAIOSFODNN7EXAMPLE, zone: Z0EXAMPLE, region: eu-central-1}
git:
  kind: ssh
  place: ssh://git@git.example.com:2222/office/cluster.git
  branch: production
  key: ~/.ssh/deploy
recovery:
  file: ~/kits/office.kit.age
  kept-at: office safe
  restore: ~/kits/previous.kit.age
services:
  - {name: nas, address: 10.20.0.30, port: 5001, scheme: https}
  - {name: printer, address: 10.20.0.31, port: 80, scheme: http}
argo-cd:
  high-availability: yes
advanced:
  mirror: http://10.20.0.5:8080/
  order: overlap
  registries:
    docker.io: ["http://10.20.0.5:5000", "https://mirror.example.com"]
accepted: [beta/res.mem, gamma/net.static, lan/10.20.0.200]
mend: [beta/old.vip, beta/time.sync, gamma/net.fw, gamma/os.cgroup]

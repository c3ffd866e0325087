schema: 1
name: lab
network: {subnet: 10.30.0.0/24, vip: 10.30.0.200, pool: 10.30.0.201-220}
ssh: {user: admin, login: password}
nodes:
  - {name: solo, host: 10.30.0.11}
certificates:
  domain: lab.example.com
  provider: rfc2136
  rfc2136: {server: "10.30.0.2:5353", key-name: acme-key, algorithm: hmac-sha256}
git:
  kind: https
  place: https://git.example.com/lab/cluster.git
  user: deploy
  ca: |
    -----BEGIN CERTIFICATE-----
    MIIBljCCAT2gAwIBAgIUK2+DwC7jvTtMentNXKc6T5ESkDMwCgYIKoZIzj0EAwIw
    IDEeMBwGA1UEAwwVazNzLXNlcnZlci1jYUBjbHVzdGVyMCAXDTI2MTEyMjEyNDYz
    M1oYDzIxMjYxMDI5MTI0NjMzWjAgMR4wHAYDVQQDDBVrM3Mtc2VydmVyLWNhQGNs
    dXN0ZXIwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQunb9r5OOFeZijC1GoKHfp
    JdZZqWuB6AUf6C+cZndV70PYTEDeRP4BCDHCwIPzzrcTzngUYCZEt2M2Da0f6Pd9
    o1MwUTAdBgNVHQ4EFgQUwOJa7rfJ9UGVDl4CltaIpi/JcbEwHwYDVR0jBBgwFoAU
    wOJa7rfJ9UGVDl4CltaIpi/JcbEwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQD
    AgNHADBEAiAU3zGhrkuhT6k1IUd12NdtoYlYb4rjMGdbUy5jCCCGDgIgC7rje51T
    +0fIW5Y9+dA4SSDWzHt/ptbDQKh5+Ngti9I=
    -----END CERTIFICATE-----
advanced:
  releases: releases.yaml
  order: keep
  acme-staging: https://acme.example.com/staging
  acme-production: https://acme.example.com/directory
  acme-ca: |
    -----BEGIN CERTIFICATE-----
    MIIBljCCAT2gAwIBAgIUK2+DwC7jvTtMentNXKc6T5ESkDMwCgYIKoZIzj0EAwIw
    IDEeMBwGA1UEAwwVazNzLXNlcnZlci1jYUBjbHVzdGVyMCAXDTI2MTEyMjEyNDYz
    M1oYDzIxMjYxMDI5MTI0NjMzWjAgMR4wHAYDVQQDDBVrM3Mtc2VydmVyLWNhQGNs
    dXN0ZXIwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQunb9r5OOFeZijC1GoKHfp
    JdZZqWuB6AUf6C+cZndV70PYTEDeRP4BCDHCwIPzzrcTzngUYCZEt2M2Da0f6Pd9
    o1MwUTAdBgNVHQ4EFgQUwOJa7rfJ9UGVDl4CltaIpi/JcbEwHwYDVR0jBBgwFoAU
    wOJa7rfJ9UGVDl4CltaIpi/JcbEwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQD
    AgNHADBEAiAU3zGhrkuhT6k1IUd12NdtoYlYb4rjMGdbUy5jCCCGDgIgC7rje51T
    +0fIW5Y9+dA4SSDWzHt/ptbDQKh5+Ngti9I=
    -----END CERTIFICATE-----

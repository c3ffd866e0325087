apiVersion: "cert-manager.io/v1"
kind: "Certificate"
metadata:
  name: "wildcard-staging"
  namespace: "traefik"
  labels:
    app.kubernetes.io/managed-by: "hearth"
  annotations:
    hearth.dev/way: "route53 AKIAIOSFODNN7EXAMPLE"
spec:
  secretName: "wildcard-staging-tls"
  dnsNames:
  - "*.home.example.com"
  issuerRef:
    group: "cert-manager.io"
    kind: "ClusterIssuer"
    name: "letsencrypt-staging"

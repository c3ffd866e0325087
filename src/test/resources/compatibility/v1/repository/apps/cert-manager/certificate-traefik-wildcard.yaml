apiVersion: "cert-manager.io/v1"
kind: "Certificate"
metadata:
  name: "wildcard"
  namespace: "traefik"
  labels:
    app.kubernetes.io/managed-by: "hearth"
spec:
  secretName: "wildcard-tls"
  dnsNames:
  - "*.home.example.com"
  - "home.example.com"
  issuerRef:
    group: "cert-manager.io"
    kind: "ClusterIssuer"
    name: "letsencrypt-production"

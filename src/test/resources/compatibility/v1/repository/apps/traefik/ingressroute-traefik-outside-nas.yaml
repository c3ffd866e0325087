apiVersion: "traefik.io/v1alpha1"
kind: "IngressRoute"
metadata:
  name: "outside-nas"
  namespace: "traefik"
  labels:
    app.kubernetes.io/managed-by: "hearth"
spec:
  entryPoints:
  - "websecure"
  routes:
  - kind: "Rule"
    match: "Host(`nas.home.example.com`)"
    middlewares:
    - name: "private"
    services:
    - name: "outside-nas"
      port: 5000
  tls: {}

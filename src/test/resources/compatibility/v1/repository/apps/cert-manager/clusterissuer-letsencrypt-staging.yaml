apiVersion: "cert-manager.io/v1"
kind: "ClusterIssuer"
metadata:
  name: "letsencrypt-staging"
  labels:
    app.kubernetes.io/managed-by: "hearth"
spec:
  acme:
    server: "https://acme-staging-v02.api.letsencrypt.org/directory"
    privateKeySecretRef:
      name: "letsencrypt-staging-account"
    email: "admin@example.com"
    solvers:
    - dns01:
        route53:
          region: "us-east-1"
          accessKeyID: "AKIAIOSFODNN7EXAMPLE"
          secretAccessKeySecretRef:
            name: "dns-credential"
            key: "secret-access-key"

apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  name: "cert-manager-webhook"
  namespace: "cert-manager"
spec:
  selector:
    matchLabels:
      name: "cert-manager-webhook"
  template:
    spec:
      containers:
      - name: "cert-manager-webhook"

apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  name: "argocd-server"
  namespace: "argocd"
spec:
  selector:
    matchLabels:
      name: "argocd-server"
  template:
    spec:
      containers:
      - name: "argocd-server"

apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  name: "argocd-repo-server"
  namespace: "argocd"
spec:
  selector:
    matchLabels:
      name: "argocd-repo-server"
  template:
    spec:
      containers:
      - name: "argocd-repo-server"

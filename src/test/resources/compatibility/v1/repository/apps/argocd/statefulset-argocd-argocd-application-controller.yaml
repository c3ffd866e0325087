apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  name: "argocd-application-controller"
  namespace: "argocd"
spec:
  selector:
    matchLabels:
      name: "argocd-application-controller"
  template:
    spec:
      containers:
      - name: "argocd-application-controller"

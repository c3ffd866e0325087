apiVersion: "apps/v1"
kind: "Deployment"
metadata:
  name: "controller"
  namespace: "metallb-system"
spec:
  selector:
    matchLabels:
      name: "controller"
  template:
    spec:
      containers:
      - name: "controller"

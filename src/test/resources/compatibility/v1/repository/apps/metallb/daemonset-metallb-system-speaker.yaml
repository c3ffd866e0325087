apiVersion: "apps/v1"
kind: "DaemonSet"
metadata:
  name: "speaker"
  namespace: "metallb-system"
spec:
  selector:
    matchLabels:
      name: "speaker"
  template:
    spec:
      containers:
      - name: "speaker"

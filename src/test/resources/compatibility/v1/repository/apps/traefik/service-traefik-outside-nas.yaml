apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/managed-by: "hearth"
  name: "outside-nas"
  namespace: "traefik"
spec:
  ports:
  - name: "web"
    port: 5000
    targetPort: 5000

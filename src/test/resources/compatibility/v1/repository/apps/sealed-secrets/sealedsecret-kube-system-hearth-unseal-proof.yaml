apiVersion: "bitnami.com/v1alpha1"
kind: "SealedSecret"
metadata:
  name: "hearth-unseal-proof"
  namespace: "kube-system"
  labels:
    app.kubernetes.io/managed-by: "hearth"
spec:
  encryptedData:
    fingerprint: "AgCKCT0Q1S8MsM9Eb8xJ41M0+GdzHfCLXxuLl3IXidQCflb8JoB31z4G++lXlNpwWPxhWg2JPD5uq0+CTHFEHEAE+7NM/Te1+JMQYMtu3k7zTKq0A2AqtsG1McpZiqvK8Zd0k8rxSQnXiYzS5n8N/ldqL/wWq7EsUtnVUMC3goLxdSjrJmkgtpYaBdLFsAVlqzqkvmlDkJtRtzv5nd7Pdz17BxdhPkPjRs6Zznxt4yG84sdtam1iLtXLmKOT9Wj1TK9tjEKXF58vWj2OJVjQDheLmO0MTQtGlEgrgfoBN34MS7fubJT9K8siLJ0FPgRXWUBAXvFUYZycikWLz6/WczUA9JRhHOcEOQo/DG+U6iCE1BzBdqirff8DMbcrFQv7CCmOEhREN2uU6yzXTtQ72qFco7zpfKPEc/tTO0vyNr3G2J75jP43nOF912GztCO0zMXeVswQKfdadNYu+8bgCrBlFzwpgc93nBBiJ4cfQjNQQXXzezHHTFU/fq/d1zbsoX7miSaQ+eJCV59kp30HA276NYJfrXorC5r8Ej7GelgJxA05yaFLiz+ofaFQKmvHpjg35vRVuG5CDzDBlYJZNs60EEtdCCExc+7cFo5kgXMnvZg7OJYowquMfE6oMr9MxzysxTIXNl4jm4amdwigqO+4Di6KarxMRFyjo7tX5jHDtptUY3v1G4oIebnwhGxZEGLLyZxFMhJZ7Y8QYrQU8ahNw+8fsPHCZO/Fws8kLRMGX1nNM4+zuDctnez12EEsWSCfb7sY9O2BrTpJdHoh4S99"
  template:
    type: "Opaque"
    metadata:
      name: "hearth-unseal-proof"
      namespace: "kube-system"
      labels:
        app.kubernetes.io/managed-by: "hearth"

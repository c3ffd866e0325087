apiVersion: "bitnami.com/v1alpha1"
kind: "SealedSecret"
metadata:
  name: "dns-credential"
  namespace: "cert-manager"
  labels:
    app.kubernetes.io/managed-by: "hearth"
spec:
  encryptedData:
    secret-access-key: "AgCJJUWaBfuiZ5CSBbzqeN8OF2gvoVv4V3fTXhsiUbsWt7lFtkDaOIxZi4mNhVNzPN4F8D1o7klVhIYtTTyUUvigjZdfkJyugEGhxVT4FLmJon8FxtNF68GzED12bWctb6Re0YVIdqvjo9dwHNYbPSAtnvWT/W3lAstUhdWGcZ0D3GVXlg18rdwEWaOCmzNJq6Oqa333vqaMPiAlxZW/QeG31OcgbKNZPD8jTvmtuuTZiiYssOW4tDDJ8hU1JaKcdHJrFmmQsMoZDPwTQ6tb+Dit+MbqK3illlPJupurLNaV/l+7Tp+TpguyQPIiX2zO1b+FuKhia25Xi7PvsFQkSEDlh0OVcIogMK4zfa08jlKkiCUAMijimZnigKk1y8EThGnByCDe/tX862Feq21sx6jpJHkO+K/FI2mFdyl9vJL6BOd4Sy8kht5umygCNR7IgC+39zRSCFT64cIyHE9gXuKsmOxb3xDiVQgDj0bP904S4gZmhIFyhYEgdli7+tyTkcHLhovv16UGC/aK5yBRO22kQWQafn8a5nSb8NLjFbEIUS7ke3MQ7NcOaW/4z57hwIOnsi9DwvmZ63Vn/L1NPqMyJPF8W9hwlHgPmfgfIii9AfRLS85sJD79INp/h/yCXy/Z5pGIgduzgrLGEU2a7kOO6D35JvM90IvnWbUIDRlIsszDtwr80EBNPRp7X9H3meRydeiLvzYM8HF+usPFnQufN5J+m5neIEFj"
  template:
    type: "Opaque"
    metadata:
      name: "dns-credential"
      namespace: "cert-manager"
      labels:
        app.kubernetes.io/managed-by: "hearth"

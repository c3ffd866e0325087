# SPDX-License-Identifier: Apache-2.0
# The only place that defines versions, download URLs and checksums. These versions are installed together: 1.36 is the
# newest Kubernetes minor version that cert-manager 1.21 and Argo CD 3.5 are tested with.
# Each key after kube-vip, except example-app, is the id of a component.
# Add sha256 to a file only if it was computed from the real file.
# "kubernetes" is the range of versions that upstream lists for that release (docs/facts.md). Omit it if there is no list.
schema: 1
k3s:
  # renovate: github-releases k3s-io/k3s
  version: "v1.36.6+k3s1"
  installer: {url: "https://raw.githubusercontent.com/k3s-io/k3s/v1.36.6%2Bk3s1/install.sh"}
  binary:
    amd64: {url: "https://github.com/k3s-io/k3s/releases/download/v1.36.6%2Bk3s1/k3s"}
    arm64: {url: "https://github.com/k3s-io/k3s/releases/download/v1.36.6%2Bk3s1/k3s-arm64"}
  checksums:
    amd64: "https://github.com/k3s-io/k3s/releases/download/v1.36.6%2Bk3s1/sha256sum-amd64.txt"
    arm64: "https://github.com/k3s-io/k3s/releases/download/v1.36.6%2Bk3s1/sha256sum-arm64.txt"
kube-vip:
  # renovate: github-releases kube-vip/kube-vip
  version: "v1.2.4"
  image: "ghcr.io/kube-vip/kube-vip:v1.2.4"
sealed-secrets:
  # renovate: github-releases bitnami/sealed-secrets
  version: "0.41.2"
  manifest: {url: "https://github.com/bitnami/sealed-secrets/releases/download/v0.41.2/controller.yaml"}
cert-manager:
  # renovate: github-releases cert-manager/cert-manager
  version: "v1.21.3"
  kubernetes: "1.33-1.36"
  manifest: {url: "https://github.com/cert-manager/cert-manager/releases/download/v1.21.3/cert-manager.yaml"}
metallb:
  # renovate: github-releases metallb/metallb
  version: "v0.16.2"
  manifest: {url: "https://raw.githubusercontent.com/metallb/metallb/v0.16.2/config/manifests/metallb-native.yaml"}
traefik:
  # renovate: github-releases traefik/traefik
  version: "v3.7.20"
  image: "docker.io/library/traefik:v3.7.20"
  crds: {url: "https://raw.githubusercontent.com/traefik/traefik/v3.7.20/docs/content/reference/dynamic-configuration/kubernetes-crd-definition-v1.yml"}
  rbac: {url: "https://raw.githubusercontent.com/traefik/traefik/v3.7.20/docs/content/reference/dynamic-configuration/kubernetes-crd-rbac.yml"}
argo-cd:
  # renovate: github-releases argoproj/argo-cd
  version: "v3.5.6"
  kubernetes: "1.33-1.36"
  manifest: {url: "https://raw.githubusercontent.com/argoproj/argo-cd/v3.5.6/manifests/install.yaml"}
  ha: {url: "https://raw.githubusercontent.com/argoproj/argo-cd/v3.5.6/manifests/ha/install.yaml"}
# The optional example app, an HAProxy that serves one page. It is not a component, and upgrades leave it alone.
# The tag follows the patch releases of a long-term support branch.
example-app:
  # renovate: docker haproxy
  version: "3.2"
  image: "public.ecr.aws/docker/library/haproxy:3.2-alpine"
# An add-on. It is downloaded only if the plan names it, and a cluster's copy of this file lists it only from then on.
cloudnative-pg:
  # renovate: github-releases cloudnative-pg/cloudnative-pg
  version: "1.30.2"
  kubernetes: "1.34-1.36"
  manifest: {url: "https://raw.githubusercontent.com/cloudnative-pg/cloudnative-pg/release-1.30/releases/cnpg-1.30.2.yaml", sha256: "ea4cc355b394e10661d30c6b409cefb19029dd973bccb76b1ed8c789985bc68c"}
# An add-on. Longhorn cannot skip a minor version in an upgrade.
longhorn:
  # renovate: github-releases longhorn/longhorn
  version: "v1.13.1"
  kubernetes: "1.34-1.36"
  manifest: {url: "https://raw.githubusercontent.com/longhorn/longhorn/v1.13.1/deploy/longhorn.yaml"}

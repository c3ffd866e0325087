schema: 1
files:
  k3s v1.36.5+k3s1 install.sh:
    url: https://raw.githubusercontent.com/k3s-io/k3s/v1.36.5%2Bk3s1/install.sh
    sha256: cdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcd

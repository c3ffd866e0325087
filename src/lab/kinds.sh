# shellcheck shell=bash
# The kinds of node, sourced by "lab". Each kind has a root file system, which is built when the kind is first used.
#
#   debian12        The default: OpenSSH, sudo, GNU coreutils, and one NIC named eth0.
#   debian13        The same on Debian 13. Also has zsh.
#   debian13-rust   Debian 13 with sudo-rs and the Rust coreutils first in PATH, as Ubuntu has since 25.10.
#   dropbear        Debian 12 with Dropbear instead of OpenSSH and without D-Bus, like DietPi. Also has tcsh, zsh and fish.
#   two-nics        Debian 12 with its IP address on enp1s0 and its default route on enp2s0. Also has fish.
#   vm              Debian 13 with its own kernel: cgroup v2, AppArmor, ufw, systemd-resolved and a real reboot. See vm.sh.

DEFAULT_KIND=debian12
KINDS=(debian12 debian13 debian13-rust dropbear two-nics vm)

image_of() { if [ "$1" = "$DEFAULT_KIND" ]; then echo "$STATE/base"; else echo "$STATE/base-$1"; fi; }

# The host's own mirror on Debian, otherwise the public one.
debian_mirror() {
  local mirror=
  if grep -qx 'ID=debian' /etc/os-release; then
    mirror=$(awk '/^(URIs:|deb) +https?:/ {print $2; exit}' <(cat /etc/apt/sources.list.d/debian.sources /etc/apt/sources.list 2>/dev/null))
  fi
  echo "${mirror:-https://deb.debian.org/debian}"
}

# Installs a Debian release and any extra packages into an empty directory.
bootstrap_debian() {
  local image=$1 release=$2
  local packages=(
    systemd systemd-sysv dbus udev openssh-server sudo ca-certificates curl iproute2 iputils-ping iputils-arping iptables
    nftables conntrack ipset ethtool socat kmod procps util-linux jq netcat-openbsd
    # The real k3s bundles these; the stand-in does not.
    runc containernetworking-plugins busybox-static libsqlite3-0
    "${@:3}"
  )
  debootstrap --variant=minbase --include="$(IFS=,; echo "${packages[*]}")" "$release" "$image" "$(debian_mirror)"
  chroot "$image" useradd -m -s /bin/bash -G sudo "$NODE_USER"
  echo "$NODE_USER:$NODE_PASSWORD" | chroot "$image" chpasswd
  sed -i 's/^#\?PermitRootLogin.*/PermitRootLogin prohibit-password/' "$image/etc/ssh/sshd_config"
}

# Copies another kind's root file system and installs packages in the copy. A package name that ends in "-" is removed.
derive_image() {
  local image=$1 parent=$2
  build_image "$parent"
  cp -a "$(image_of "$parent")" "$image"
  rm "$image/.complete"
  # The host's apt downloads the packages, because only the host is configured to reach the mirror.
  local apt=(apt-get -y -o Dir="$image" -o Dir::State::status="$image/var/lib/dpkg/status" -o APT::Sandbox::User=root
    --no-install-recommends)
  "${apt[@]}" update
  "${apt[@]}" install --download-only "${@:3}"
  printf '#!/bin/sh\nexit 101\n' | install -m 755 /dev/stdin "$image/usr/sbin/policy-rc.d"
  DEBIAN_FRONTEND=noninteractive chroot "$image" apt-get -y --no-install-recommends --no-download --purge install "${@:3}"
  rm "$image/usr/sbin/policy-rc.d"
}

populate_image() {
  local kind=$1 image=$2 program
  case $kind in
    debian12) bootstrap_debian "$image" bookworm ;;
    debian13) bootstrap_debian "$image" trixie zsh ;;
    debian13-rust)
      derive_image "$image" debian13 sudo-rs rust-coreutils
      # Debian installs both outside PATH.
      for program in "$image"/usr/lib/cargo/bin/coreutils/* "$image/usr/lib/cargo/bin/sudo"; do
        ln -s "${program#"$image"}" "$image/usr/local/bin/"
      done
      ;;
    dropbear) derive_image "$image" debian12 dropbear tcsh zsh fish openssh-server- openssh-sftp-server- dbus- ;;
    two-nics) derive_image "$image" debian12 fish ;;
    vm)
      derive_image "$image" debian13 "${VM_PACKAGES[@]}"
      # systemd-resolved leaves a link that dangles outside the running node.
      rm -f "$image/etc/resolv.conf"
      ;;
  esac
  install -m 755 "$HERE/node/lab-node-init" "$image/usr/sbin/"
  install -m 644 "$HERE/node/lab-node-init.service" "$image/etc/systemd/system/"
  mkdir -p "$image/etc/systemd/system/sysinit.target.wants"
  ln -sf ../lab-node-init.service "$image/etc/systemd/system/sysinit.target.wants/"
  rm -f "$image/etc/machine-id" "$image"/etc/ssh/ssh_host_* "$image"/etc/dropbear/dropbear_*_host_key
}

build_image() {
  local kind=$1 image log=$STATE/image-$1.log
  image=$(image_of "$kind")
  [ ! -e "$image/.complete" ] || return 0
  echo "lab: building the root file system for $kind" >&2
  rm -rf --one-file-system "$image"
  # A background job, because bash ignores "set -e" in a command whose status is tested.
  populate_image "$kind" "$image" >"$log" 2>&1 &
  wait $! || die "cannot build the root file system for $kind. See $log."
  touch "$image/.complete"
}

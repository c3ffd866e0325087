# SPDX-License-Identifier: Apache-2.0
# Reports how k3s was started and which configuration it reads besides Hearth's file, as key=value lines between
# survey=1 and end=ok.
# Read-only. Runs as root. $1: the systemd unit
LC_ALL=C; TZ=UTC; export LC_ALL TZ
all=$(systemctl show -p MainPID,ExecMainStartTimestamp,ExecStart,FragmentPath,DropInPaths "$1" 2>/dev/null)
show() { printf '%s\n' "$all" | sed -n "s/^$1=//p"; }
echo survey=1
# The weekday and the zone are dropped, because the date of Rust coreutils 0.0.30 rejects them.
t=$(show ExecMainStartTimestamp | awk 'NF > 2 {print $2, $3}')
[ "$(show MainPID)" != 0 ] && [ -n "$t" ] && echo "started=$(date -d "$t" +%s)"
for f in /etc/rancher/k3s/config.yaml /etc/rancher/k3s/registries.yaml; do [ -e "$f" ] && echo "written=$(stat -c %Y "$f") $f"; done
for f in /etc/rancher/k3s/config.yaml.d/*.yaml /etc/rancher/k3s/config.yaml.d/*.yml; do [ -f "$f" ] && echo "drop=$f"; done
# The first certificate is renewed only when it nears expiry. Agents have only the second.
for f in /var/lib/rancher/k3s/server/tls/client-admin.crt /var/lib/rancher/k3s/agent/client-kubelet.crt; do
  [ -s "$f" ] && echo "certificate=$(base64 <"$f" | tr -d '\n')" && break
done
# Mask any token in the command line, so that it does not leave the node.
echo "exec=$(show ExecStart | tr '\n' ' ' | sed 's/\(token[= ]\)[^ ;]*/\1***/g')"
u=$(show FragmentPath)
for f in $(show DropInPaths); do grep -q '^ExecStart=.' "$f" 2>/dev/null && u=$f; done
echo "unit=$u"
sed -n 's/^K3S_CONFIG_FILE=/env=/p' "/etc/systemd/system/$1.service.env" 2>/dev/null
echo end=ok

# What ./check-systemd runs in its emulated machine, at each of two boots.
# shellcheck shell=bash
set -euo pipefail
folder=/root repository=/root
inside() { env "$@"; }
fail() {
  echo "$1"
  exit 1
}
trap '[ $? = 0 ] || journalctl --no-pager --lines 60' EXIT
# shellcheck source=Tests/Server/participant.sh
. /root/participant.sh
cd "/home/teacher/my class"

# A route, as a server has. Its cable leads nowhere.
ip link add eth0 type veth peer name cable
ip address add 192.0.2.2/24 dev eth0
ip link set eth0 up
ip link set cable up
ip route add default via 192.0.2.1

wait_for() { curl --silent --fail --insecure --output /dev/null --retry 60 --retry-delay 2 --retry-all-errors "$1" || fail "no answer from $1"; }

first_boot() {
  hub/setup --serve . --public-url https://localhost --cores 1 --memory 600 --processes 200
  echo "ok: setup finishes"
  sed 's/# tls internal/tls internal/' /opt/lab-server/Caddyfile >/etc/caddy/Caddyfile
  systemctl reload caddy
  expect "lab serve runs as the folder's owner" teacher "$(ps -o user= "$(systemctl show --value -p MainPID lab-board)")"
  expect "its log has the board's address" "/board#" "$(journalctl -u lab-board)"
  expect "a participant logs in" 302 "$(log_in ana "$(code_of ana)")"
  start_jupyter ana
  expect "a terminal opens" 200 "$(open_terminal ana)"
  expect "AppArmor confines pasta" "pasta (enforce)" "$(ps -o label= -u "$(account_of ana)")"
  group=/sys/fs/cgroup$(cut -d: -f3 "/proc/$(jupyter_of ana)/cgroup")
  expect "the kernel has the limits" "100000 100000 $((600 << 20)) 200" "$(cat "$group"/{cpu,memory,pids}.max | xargs)"
  expect "too much memory ends only that program" "status 137" "$(as ana 'dd if=/dev/zero of=/dev/null bs=700M count=1; echo status $?')"

  shells=$(shells_of ana)
  [ "$shells" != none ] || fail "the terminal has no shell"
  systemctl kill --signal KILL lab-board
  systemctl restart lab-server nftables
  wait_for $hub/hub/login
  start_jupyter ana
  expect "terminals outlive a restart of the hub" "$shells 200" "$(shells_of ana) $(open_terminal ana)"
  expect "the rules outlive a restart of the machine's firewall" 169.254.0.0/16 "$(rules_of ana)"
  wait_for https://localhost:8443/board
  echo "ok: lab serve returns after a crash"
}

second_boot() {
  wait_for https://localhost:8443/board
  wait_for https://localhost/hub/login
  start_jupyter ana
  echo "ok: the board, the hub and a login work after a reboot"
  expect "the home is mounted after a reboot" /dev/loop "$(findmnt "/srv/lab-server/$(account_of ana)")"
  expect "the rules apply after a reboot" 169.254.0.0/16 "$(rules_of ana)"
  hub/setup --restart ana
  expect "a participant is restarted" none "$(jupyter_of ana)"
  hub/setup --remove
  expect "removal stops the services" "inactive inactive" "$(systemctl is-active lab-server lab-board | xargs)"
  echo "Everything passed."
  systemctl poweroff --force
}

if [ -d /var/lib/lab-server ]; then second_boot; else first_boot; fi

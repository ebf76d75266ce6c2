# A throwaway Debian 13 machine for the scripts in this folder, which source this file with their arguments.
#
# FOLDER/root has the downloads, about 1 GB, and is kept for the next run. Everything else happens in an overlay of it,
# in mount, network and process namespaces that end with the script. So no account, port or process is left on this machine.
# The machine has no Swift. With WITH_SWIFT=1 in the environment it has Debian's, in FOLDER/swift-root, about 4 GB.
# With WITH_GO=1 it has Debian's Go, in FOLDER/go-root.
# shellcheck shell=bash
here=$(cd "$(dirname "$0")" && pwd)
repository=$(realpath "$here/../..")
# shellcheck source=Labs/setup.sh
. "$repository/Labs/setup.sh"

[ $# = 1 ] || fail "usage: $0 FOLDER"
[ "$(id -u)" = 0 ] || fail "run this as root"
folder=$(realpath -m -- "$1")
root=$folder/${WITH_SWIFT:+swift-}${WITH_GO:+go-}${WITH_SYSTEMD:+systemd-}root
lab=$repository/.build/release/lab
[ -x "$lab" ] || fail "build lab first: swift build -c release"

# Runs a command in a root. After chroot, the kernel would refuse the participants' user namespaces.
run_in() {
  # shellcheck disable=SC2016
  unshare --mount sh -ec '
    mount --rbind "$1" "$1"
    cd "$1"
    shift
    mount -t proc proc proc
    mount -t sysfs sysfs sys
    mount --rbind /dev dev
    mount -t tmpfs tmpfs dev/net
    mknod -m 666 dev/net/tun c 10 200
    pivot_root . mnt
    # This is umount --lazy, which a minimal root lacks.
    /usr/bin/python3 -I -c "import ctypes, sys; sys.exit(ctypes.CDLL(None).umount2(b\"/mnt\", 2))"
    exec env -i PATH=/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8 "$@"' sh "$@"
}

add_packages() {
  run_in "$root" apt-get update -qq
  run_in "$root" DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null
}

download() {
  has mmdebstrap || install_packages mmdebstrap
  "$repository/Tests/Debian/make-python-root" trixie "$root"
  # pip must trust what this machine trusts.
  cp /etc/ssl/certs/ca-certificates.crt "$root/root/certificates.crt"
  rm -rf "$root/root/Server"
  cp -R "$repository/Labs/Server" "$root/root"
  [ -x "$root/usr/bin/caddy" ] || add_packages caddy
  [ -z "${WITH_SWIFT:-}" ] || [ -L "$root/usr/bin/swiftc" ] || add_packages swiftlang libc6-dev
  [ -z "${WITH_GO:-}" ] || [ -L "$root/usr/bin/go" ] || add_packages golang-go
  [ -z "${WITH_SYSTEMD:-}" ] || [ -x "$root/usr/bin/qemu-system-x86_64" ] ||
    add_packages systemd-sysv dbus apparmor iproute2 linux-image-cloud-amd64 qemu-system-x86
  run_in "$root" PIP_CERT=/root/certificates.crt bash -ec '
    cd /root/Server
    python3 -B -c "
import pathlib
from lab_server import classroom, programs
empty = classroom.Classroom(\"\", \"en\", {}, {})
programs.install_packages(empty)
programs.install_jupyter(pathlib.Path(), empty)"'
}

if [ $$ != 1 ]; then
  download
  rm -rf "$folder/run"
  mkdir -p "$folder"/run/{changes,work,machine}
  exec unshare --mount --net --pid --fork --kill-child --mount-proc "$0" "$folder"
fi

machine=$folder/run/machine
mount -t overlay overlay -o "lowerdir=$root,upperdir=$folder/run/changes,workdir=$folder/run/work" "$machine"
ip link set lo up
# A network card with a route, as a server has. Its cable leads nowhere.
ip link add eth0 type veth peer name cable
ip address add 192.0.2.2/24 dev eth0
ip link set eth0 up
ip link set cable up
ip route add default via 192.0.2.1

inside() { run_in "$machine" "$@"; }

# The instructor's folder, which every account could read.
mkdir -p "$machine/home/teacher"
cd "$machine/home/teacher" || exit

# Starts lab serve for the roster in class.csv.
serve() {
  "$lab" serve --roster class.csv --jobs 0 >>"$folder/run/serve.log" 2>&1 &
  # shellcheck disable=SC2034
  serve_pid=$!
  for _ in $(seq 100); do
    if curl --silent --output /dev/null http://127.0.0.1:8700/; then return; fi
    sleep 0.2
  done
  fail "lab serve did not start: see $folder/run/serve.log"
}

# shellcheck source=Tests/Server/participant.sh
. "$here/participant.sh"

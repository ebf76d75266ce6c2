# What Labs/install and the scripts in Tests share. They source this file.
# shellcheck shell=bash

# The options of every build, so that the tests reuse the installation's. Debug information would add a tenth to its time.
# shellcheck disable=SC2034
release_options=(--configuration release -debug-info-format none)

fail() {
  echo "$0: $*" >&2
  exit 1
}

has() { command -v "$1" >/dev/null; }

has_header() { [ -e "/usr/include/$1" ] || compgen -G "/usr/include/*/$1" >/dev/null; }

library_path() { PATH=$PATH:/sbin:/usr/sbin ldconfig -p | awk -v name="$1" 'index($1, name) && !found++ { print $NF }'; }

has_library() { [ -n "$(library_path "$1")" ]; }

# Installs Debian packages, as root or through sudo. Returns 1 after printing the command if it cannot.
install_packages() {
  [ $# -gt 0 ] || return 0
  local as_root=()
  [ "$(id -u)" = 0 ] || as_root=(sudo)
  if ! has apt-get; then
    echo "Install these packages, or your system's equivalents: $*" >&2
    return 1
  fi
  echo "Installing system packages: $*" >&2
  if has "${as_root[0]:-true}"; then
    # One unreachable repository must not stop packages that come from another.
    "${as_root[@]}" apt-get update -qq || true
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null && return
  fi
  echo "Ask your administrator to run: apt-get install $*" >&2
  return 1
}

# Stops unless Swift is at least this version. A toolchain that cannot start yet is left to the build.
require_swift() {
  local advice="Install Swift $1 or newer: https://www.swift.org/install/linux/" found
  has swift || fail "there is no swift on the PATH. $advice"
  found=$(swift --version 2>/dev/null | sed -n 's/.*Swift version \([0-9][0-9.]*\).*/\1/p') || true
  [ -z "$found" ] || printf '%s\n' "$1" "$found" | sort --check=quiet --version-sort ||
    fail "this needs Swift $1, but $(command -v swift) is Swift $found. $advice
Students need only Swift 6.0, with the archive that lab package makes."
}

# Prints the packages that the Swift toolchain and the build need, and that are missing.
missing_build_packages() {
  has git || echo git ca-certificates
  has g++ && has ld && has_header stdio.h || echo g++
  has_header sqlite3.h || echo libsqlite3-dev
  has_header expat.h || echo libexpat1-dev
  has_header zlib.h || echo zlib1g-dev
  has_library libxml2.so || echo libxml2-dev
  has_library libcurl.so || echo libcurl4-openssl-dev
  has_library libncurses.so || echo libncurses6
  has_library libedit.so || echo libedit2
  [ -d /usr/share/zoneinfo/Asia ] || echo tzdata
}

# Installs them.
prepare_build() {
  local missing
  read -ra missing <<<"$(missing_build_packages | xargs)"
  if ! install_packages "${missing[@]}"; then
    # These checks know Debian's paths. Elsewhere, the build shows whether something is really missing.
    ! has apt-get || exit 1
  fi
}

# Runs `swift` from the real toolchain, in the checkout: Swift Build rejects a proxy's folder.
run_swift() (
  resources=$(swift -print-target-info | sed -n 's/.*"runtimeResourcePath": *"\(.*\)".*/\1/p')
  tools=${resources%/lib/swift}/bin
  # The package manager loads libxml2.so.2, but a build reads no XML. Newer systems have only its successor.
  if ldd "$tools/swift-package" 2>/dev/null | grep -F 'libxml2.so.2 => not found' >/dev/null; then
    mkdir -p .build/libxml2
    ln -sf "$(library_path libxml2.so)" .build/libxml2/libxml2.so.2
    export LD_LIBRARY_PATH=$PWD/.build/libxml2${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
    exec 2> >(grep --line-buffered -v 'libxml2.so.2: no version information' >&2)
  fi
  PATH=$tools:$PATH swift "$@"
)

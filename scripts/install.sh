#!/usr/bin/env bash
# Installs the missing packages of some groups in scripts/setup/packages.txt. Without apt, it prints the command that installs them.
set -euo pipefail

usage() {
  cat <<'TEXT'
Usage: scripts/install.sh GROUP... [--optional GROUP...]

The groups are build, kafka, secure, basic-test, test, fuzz, editor, full, pictures, package, windows and macos.
Exits with status 1 if a required package is still missing. With CI=true every package is required.
With BROKERSCOPE_SKIP_INSTALL=1 it does nothing, for libraries that you installed in another way.
TEXT
}

case ${1:---help} in
  -h|--help) usage; exit 0 ;;
esac
[ "${BROKERSCOPE_SKIP_INSTALL:-}" != 1 ] || exit 0

scripts=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/setup/system.sh
source "$scripts/setup/system.sh"
manager=$(package_manager)

say() { echo "install: $*" >&2; }
fail() { say "$*"; exit 1; }

case $manager in
  dnf) column=2 install_command="sudo dnf install" ;;
  pacman) column=3 install_command="sudo pacman -S --needed" ;;
  brew) column=4 install_command="brew install"
    has_homebrew || fail "Homebrew is missing. Install it, or build with vcpkg as docs/development/building.md describes."
    formulas=$(brew --prefix)/opt ;;
  *) column=1 install_command="sudo apt-get install" ;;
esac

# packages_of GROUP IS_OPTIONAL: prints "required NAME" or "optional NAME" for each package of a group.
packages_of() {
  awk -v group="$1" -v optional="$2" -v column=$column '
    /^#/ { next }
    /^\[/ { selected = index(" " substr($0, 2, length($0) - 2) " ", " " group " "); found += selected; next }
    selected {
      kind = ((sub(/^\?/, "") || optional) && ENVIRON["CI"] != "true") ? "optional" : "required"
      if ($column != "" && $column != "-") print kind, $column
    }
    END { exit !found }' "$scripts/setup/packages.txt" || fail "packages.txt has no group [$1]."
}

# Sets `missing` to the wanted packages that are not installed, and `lacks_required`.
find_missing() {
  local kind name installed=''
  missing=() lacks_required=0
  [ "$manager" != apt ] || installed=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p')
  while read -r kind name; do
    [ -n "$name" ] || continue
    case $manager in
      apt) grep -qxF "$(tr '|' '\n' <<<"$name")" <<<"$installed" ;;
      dnf) rpm -q --whatprovides "$name" ;;
      pacman) pacman -T "$name" ;;
      brew) [ -e "$formulas/$name" ] ;;
    esac >/dev/null && continue
    missing+=("$name")
    [ "$kind" = optional ] || lacks_required=1
  done <<<"$wanted"
}

# Divides the missing packages into `available` and `unavailable`, and selects one of the alternatives A|B.
find_available() {
  local entry name offered
  available='' unavailable=''
  offered=$(tr '| ' '\n' <<<"${missing[*]}")
  # Before the first `apt-get update`, apt does not know what it offers.
  if [ "$manager" = apt ] && [ -n "$(apt-get indextargets)" ]; then
    # shellcheck disable=SC2086 # one word is one package
    offered=$(LC_ALL=C apt-cache policy $offered | awk -F : '/^[^ ]/ { name = $1 } /Candidate: [0-9]/ { print name }')
  fi
  for entry in "${missing[@]}"; do
    for name in ${entry//|/ }; do
      if grep -qxF "$name" <<<"$offered"; then
        available+=" $name"
        continue 2
      fi
    done
    unavailable+=" $entry"
  done
}

# Prints apt's output only if it fails. sudo asks for a password on the terminal.
run_apt() {
  local command=(env DEBIAN_FRONTEND=noninteractive apt-get -qq -y -o Dpkg::Use-Pty=0 "$@") output
  [ "$(id -u)" = 0 ] || command=(sudo "${command[@]}")
  output=$("${command[@]}" 2>&1) && return 0
  tail -n 15 <<<"$output" >&2
  return 1
}

install_with_apt() {
  if [ $lacks_required = 0 ]; then
    # An optional package that this release lacks must not cause a password prompt in every run.
    find_available
    [ -n "$available" ] || return 0
  fi
  if [ "$(id -u)" != 0 ] && ! command -v sudo >/dev/null; then
    say "Installing packages needs root, and sudo is missing. Run the command below as root."
    install_command="apt-get update && apt-get install"
    return 0
  fi
  say "installing with apt-get, as root: ${missing[*]}"
  run_apt update || return 0
  find_available
  # shellcheck disable=SC2086 # one word is one package
  [ -z "$available" ] || run_apt install --no-install-recommends $available || true
  find_missing
}

report_missing() {
  find_available
  [ -z "$unavailable" ] || say "apt does not have:$unavailable"
  if [ -n "$available" ]; then
    say "To install the missing packages, run:"
    echo "  $install_command$available" >&2
  fi
  [ $lacks_required = 0 ] || fail "Required packages are missing. If you installed them in another way, set BROKERSCOPE_SKIP_INSTALL=1."
  say "Only optional packages are missing; continuing without them. BROKERSCOPE_SKIP_INSTALL=1 skips this step."
}

wanted_packages() {
  local group is_optional=0
  for group in "$@"; do
    if [ "$group" = --optional ]; then is_optional=1; else packages_of "$group" $is_optional; fi
  done
}

wanted=$(wanted_packages "$@" | awk '!seen[$2]++')
if [ -z "$manager" ]; then
  say "This system has no apt, dnf or pacman, so nothing was checked. scripts/setup/packages.txt lists what is needed."
  exit 0
fi
find_missing
if [ ${#missing[@]} -gt 0 ] && [ "$manager" = apt ]; then install_with_apt; fi
[ ${#missing[@]} = 0 ] || report_missing

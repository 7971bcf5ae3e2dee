# shellcheck shell=bash
# What install.sh, run.sh and test.sh need to know about this system. They must all work with bash 3.2, which macOS has.

# Prints apt, dnf, pacman or brew; nothing on other systems.
package_manager() {
  if [ "$(uname)" = Darwin ]; then
    echo brew
  elif command -v apt-get >/dev/null && command -v dpkg-query >/dev/null; then
    echo apt
  elif command -v dnf >/dev/null; then
    echo dnf
  elif command -v pacman >/dev/null; then
    echo pacman
  fi
}

has_homebrew() { [ "$(package_manager)" = brew ] && command -v brew >/dev/null; }

# Homebrew does not link its Java and Kerberos into PATH.
add_tools_to_path() {
  has_homebrew || return 0
  local formulas
  formulas=$(brew --prefix)/opt
  PATH=$formulas/openjdk/bin:$formulas/krb5/bin:$formulas/krb5/sbin:$PATH
}

# configure_preset PRESET [OPTION...]: runs CMake with the options that this system's libraries need.
configure_preset() {
  local options=(--preset "$@") prefix
  case $(package_manager) in
    brew|pacman) options+=(-DBROKERSCOPE_FETCH_QCUSTOMPLOT=ON) ;;
  esac
  if has_homebrew; then
    prefix=$(brew --prefix)
    options+=("-DCMAKE_PREFIX_PATH=$prefix/opt/libarchive;$prefix/opt/openssl@3;$prefix")
  fi
  cmake "${options[@]}"
}

# lock_file DESCRIPTOR OPERATION: flock(2). macOS has no flock command.
lock_file() { python3 -c "from fcntl import *; flock($1, $2)"; }

# Waits until no other script builds in build/release, and holds that folder until this shell closes descriptor 7.
lock_release_build() {
  mkdir -p build
  exec 7>build/release.lock
  lock_file 7 'LOCK_EX | LOCK_NB' 2>/dev/null && return
  echo "waiting for another build in build/release" >&2
  lock_file 7 LOCK_EX
}

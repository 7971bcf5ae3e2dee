#!/usr/bin/env bash
# start_package.sh PACKAGE...: unpacks each package of this system into a temporary folder, runs its bscope, and waits for
# the first paint of its window. An installer is really installed there, so give one only to a disposable machine.
set -euo pipefail

readonly window_timeout_seconds=60
[ $# -gt 0 ] || { echo "Usage: packaging/start_package.sh PACKAGE..." >&2; exit 2; }
tests=$(dirname "${BASH_SOURCE[0]}")/../tests
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

unpack() {
  local package=$1 folder=$2
  case $package in
    *.deb) dpkg-deb --extract "$package" "$folder" ;;
    *.tar.xz) tar -xf "$package" -C "$folder" ;;
    *.zip) unzip -q "$package" -d "$folder" ;;
    *.exe) MSYS2_ARG_CONV_EXCL='*' "$package" /S "/D=$(cygpath -w "$folder")" ;;
    *.dmg)
      # The image asks to accept its licence.
      hdiutil attach -readonly -nobrowse -mountpoint "$folder.image" "$package" <<<Y >/dev/null
      cp -R "$folder.image/Brokerscope.app" "$folder"
      hdiutil detach -quiet "$folder.image"
      codesign --verify --deep "$folder/Brokerscope.app"
      ;;
    *) echo "start_package: $package is not a package" >&2; return 1 ;;
  esac
}

program_in() { find "$1" -type f \( -iname "$2" -o -iname "$2.exe" \) ! -path '*/share/*' | sed -n 1p; }

start_window() {
  local log=$work/window.log id
  "$1" --timing >"$log" 2>&1 &
  id=$!
  for _ in $(seq "$window_timeout_seconds"); do
    if grep -q '^first window' "$log" || ! kill -0 "$id" 2>/dev/null; then break; fi
    sleep 1
  done
  kill "$id" 2>/dev/null || true
  wait "$id" || true
  cat "$log"
  grep -q '^first window' "$log"
}

if [ "$(uname)" = Linux ] && [ -z "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then export QT_QPA_PLATFORM=offscreen; fi
export XDG_CONFIG_HOME=$work/config XDG_DATA_HOME=$work/data
for package in "$@"; do
  echo "start_package: $package"
  folder=$(mktemp -d "$work/package.XXXXXX")
  unpack "$package" "$folder"
  bscope=$(program_in "$folder" bscope)
  "$bscope" --version
  "$bscope" schema Metadata >/dev/null
  # Qt's TLS plugin is loaded only for HTTPS.
  if [ "$(uname)" = Linux ]; then
    BSCOPE=$bscope PYTHONPATH=$tests/support:$tests/faults python3 "$tests/payloads/http_registry_test.py" Registry.test_mutual_tls
  fi
  start_window "$(program_in "$folder" brokerscope)"
done

#!/usr/bin/env bash
# Each corpus is one archive in tests/fuzz/corpus. Usage: tests/fuzz/corpus.sh unpack|pack TARGET FOLDER
# unpack adds the corpus to FOLDER. pack adds FOLDER's files to the corpus; the same files give the same bytes.
set -euo pipefail
archive=$(dirname "${BASH_SOURCE[0]}")/corpus/${2:-}.tar.xz folder=${3:-}

case $#:${1:-} in
  3:unpack)
    mkdir -p "$folder"
    tar -xmf "$archive" -C "$folder" ;;
  3:pack)
    all=$(mktemp -d)
    trap 'rm -rf "$all"' EXIT
    [ ! -e "$archive" ] || tar -xmf "$archive" -C "$all"
    cp -r "$folder/." "$all"
    tar -cJf "$archive" -C "$all" --sort=name --mtime=2000-01-01T00:00Z --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX . ;;
  *) sed -n '2,3s/^# //p' "${BASH_SOURCE[0]}" >&2; exit 2 ;;
esac

#!/usr/bin/env bash
# Saves pictures of each page of the running program, light and dark, made on a real Kafka; at 200 % in DIR/2x.
# Usage: scripts/screenshots.sh [DIR (default screenshots)] [options of scripts/run.sh]
set -euo pipefail
directory=screenshots
case ${1:-} in
  -h|--help) sed -n '2,3s/^# //p' "${BASH_SOURCE[0]}"; exit 0 ;;
  ''|-*) ;;
  *) directory=$1; shift ;;
esac
run=$(dirname "${BASH_SOURCE[0]}")/run.sh
bash "$run" --pictures "$directory" "$@"
QT_SCALE_FACTOR=2 bash "$run" --pictures "$directory/2x" "$@"

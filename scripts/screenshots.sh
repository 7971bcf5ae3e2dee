#!/usr/bin/env bash
# Saves pictures of each page of the running program, light and dark, made on a real Kafka; at 200 % in DIR/2x.
# Usage: scripts/screenshots.sh [DIR (default screenshots)] [options of scripts/run.sh]
#        scripts/screenshots.sh --docs     replaces every picture in docs/pictures with the light scene of its name
set -euo pipefail
root=$(dirname "${BASH_SOURCE[0]}")/..
directory=screenshots run=$root/scripts/run.sh
case ${1:-} in
  -h|--help) sed -n '2,4s/^# //p' "${BASH_SOURCE[0]}"; exit 0 ;;
  --docs)
    rm -rf "$root/build/pictures"
    bash "$run" --pictures "$root/build/pictures"
    for picture in "$root"/docs/pictures/*.png; do
      cp "$root/build/pictures/$(basename "$picture" .png)-light.png" "$picture"
    done
    exit 0 ;;
  ''|-*) ;;
  *) directory=$1; shift ;;
esac
bash "$run" --pictures "$directory" "$@"
QT_SCALE_FACTOR=2 bash "$run" --pictures "$directory/2x" "$@"

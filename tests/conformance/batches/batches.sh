#!/usr/bin/env bash
# Record batches by Kafka's own classes, at maintenance time.
set -euo pipefail

usage() {
  cat <<'TEXT'
Usage: tests/conformance/batches/batches.sh generate | compare FILE

  generate      writes batches.jsonl.zst with the classes of the newest release; those of the oldest must write the same
  compare FILE  lets Kafka's classes of both releases read the batches that the test program wrote (lines of label TAB hex) and
                compares with the vectors; status 1 when they differ
TEXT
}

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../../.." && pwd)
# shellcheck source=scripts/setup/releases.sh
source "$root/scripts/setup/releases.sh"
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

# Compiles for a release and runs: before 4.x the classes of records stood in another package.
run_java() {
  local release=$1 jars
  shift
  jars=$("$root/scripts/kafka.sh" jars --version "$release")
  mkdir -p "$work/$release/src" "$work/$release/classes"
  for source in "$here"/java/*.java; do
    if [[ $release == 3.* ]]; then
      sed 's/\.record\.internal\./.record./' "$source" >"$work/$release/src/${source##*/}"
    else
      cp "$source" "$work/$release/src/"
    fi
  done
  javac --release 25 -cp "$jars/*" -d "$work/$release/classes" "$work/$release"/src/*.java >&2
  java -cp "$work/$release/classes:$jars/*" BatchVectors "$@"
}

case ${1:-} in
  generate)
    for release in "$newest_release" "$oldest_release"; do
      run_java "$release" generate >"$work/$release.jsonl"
    done
    cmp "$work/$newest_release.jsonl" "$work/$oldest_release.jsonl"
    zstd -q -19 -f -o "$here/batches.jsonl.zst" "$work/$newest_release.jsonl"
    echo "wrote batches.jsonl.zst, $(wc -l <"$work/$newest_release.jsonl") record sets" >&2 ;;
  compare)
    [ -r "${2:-}" ] || { usage >&2; exit 2; }
    status=0
    zstd -q -dc "$here/batches.jsonl.zst" >"$work/vectors.jsonl"
    for release in "$newest_release" "$oldest_release"; do
      run_java "$release" read <"$2" >"$work/$release.jsonl"
      python3 "$here/compare_batches.py" "$work/vectors.jsonl" "$work/$release.jsonl" || status=1
    done
    exit "$status" ;;
  *) usage >&2; exit 2 ;;
esac

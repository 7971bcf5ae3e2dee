#!/usr/bin/env bash
# Fuzzes each target, or the named ones, under the sanitizers: scripts/fuzz.sh [--seconds N] [TARGET...]. The default is 300 s each.
# Inputs that reach new code join tests/fuzz/corpus, minimised. One that fails is saved in build/fuzz/failures.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

seconds=300
case ${1:-} in
  -h|--help) sed -n '2,3s/^# //p' scripts/fuzz.sh; exit 0 ;;
  --seconds) seconds=${2:?--seconds needs a value}; shift 2 ;;
esac
targets=("$@")
[ $# -gt 0 ] || mapfile -t targets < <(basename -s .tar.xz tests/fuzz/corpus/*)

scripts/install.sh build test fuzz >&2
cmake --preset fuzz >/dev/null
cmake --build build/fuzz --target "${targets[@]/#/fuzz_}" >&2
mkdir -p build/fuzz/failures

fuzz() {
  local target=$1 corpus=build/fuzz/corpus/$1 found=build/fuzz/found/$1 log=build/fuzz/$1.log
  local run=("build/fuzz/tests/fuzz/fuzz_$target" -timeout=30 -rss_limit_mb=2048 "-artifact_prefix=build/fuzz/failures/$target-")
  mkdir -p "$found"
  tests/fuzz/corpus.sh unpack "$target" "$corpus" || return 1
  if ! "${run[@]}" -max_len=65536 "-max_total_time=$seconds" "$found" "$corpus" >"$log" 2>&1; then
    echo "$target: FAILED, see $log"
    return 1
  fi
  # Small inputs, and new edges only: every test run replays the corpus.
  find "$found" -size +4k -type f -delete
  "${run[@]}" -merge=1 -use_counters=0 "$corpus" "$found" >>"$log" 2>&1
  tests/fuzz/corpus.sh pack "$target" "$corpus" || return 1
  echo "$target: $(grep -a '^Done' "$log" | head -n 1); $(grep -ao '[0-9]* new files' "$log" | tail -n 1)"
}
export -f fuzz
export seconds
# shellcheck disable=SC2016  # the inner shell expands it
printf '%s\n' "${targets[@]}" | xargs -P "$(nproc)" -n 1 bash -c 'fuzz "$1"' fuzz

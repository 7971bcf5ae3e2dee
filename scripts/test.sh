#!/usr/bin/env bash
# Installs what is missing, builds, and runs the tests in one ctest run.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source scripts/setup/system.sh

usage() {
  cat <<'TEXT'
Usage: scripts/test.sh [--all | --quick | --full] [--filter REGEX]

Without options: one build, all unit and offline tests, and the window's five main tasks on one real broker. The build is that
of scripts/run.sh if it has run and there is no build/dev.

  --filter REGEX  build and run only the tests whose name matches, such as unit/core/groups or Suite.Case
  --all           what CI runs: also sanitizers, fuzz corpora, linters, and secured and failing brokers
  --quick         as --all, but without the sanitizer build and its fuzz corpora
  --full          as --all, and also fuzzing, the oldest Kafka and every variant of the broker tests, the default compiler,
                  the build without Qt, the compile checks for macOS and mingw, and the newest toolchain (needs micromamba)

Tests that lack an optional tool are skipped and named. With CI=true in the environment that is a failure.
TEXT
}

all=0 quick=0 full=0 filter=()

say() { echo "test: $*" >&2; }
fail() { say "$*"; exit 1; }

while [ $# -gt 0 ]; do
  case $1 in
    --all) all=1; shift ;;
    --quick) quick=1; shift ;;
    --full) full=1; shift ;;
    --filter) [ $# -ge 2 ] || { say "--filter needs a value."; exit 2; }
      filter=("--filter=$2"); shift 2 ;;
    -h|--help) usage; exit 0 ;;
    *) say "Unknown option $1."; usage >&2; exit 2 ;;
  esac
done
[ $quick$full != 11 ] || { say "--quick and --full exclude each other."; exit 2; }

if [ $full = 1 ]; then
  level=full preset=full groups=(kafka secure test full)
elif [ $all = 1 ] || [ $quick = 1 ]; then
  level=all preset=dev groups=(kafka secure test)
else
  level=basic preset=dev groups=(kafka)
  # The tests go on top of what scripts/run.sh has built, unless there is a development build.
  if [ ${#filter[@]} = 0 ] && [ ! -e build/dev ] && [ -e build/release/build.ninja ]; then
    preset=release
    lock_release_build
  fi
fi

# configure PRESET [OPTION...]. Running CMake takes seconds, so Ninja decides on that while the options stay the same.
configure() {
  local folder=build/$1 log=build/test-$1.log
  local stamp=$folder/test-options.txt
  mkdir -p "$folder"
  if [ "$(cat "$stamp" 2>/dev/null)" = "$*" ] && [ "$stamp" -nt CMakePresets.json ] && [ -e "$folder/CMakeCache.txt" ] &&
    [ ! "$folder/CMakeCache.txt" -nt "$stamp" ]; then
    ninja -C "$folder" build.ninja
  else
    configure_preset "$@"
  fi >"$log" 2>&1 || { tail -n 40 "$log" >&2; fail "$folder could not be configured: see the errors above, or $log."; }
  echo "$*" >"$stamp"
}

# Its tests join the ctest run of the main build.
add_sanitizer_build() {
  if (
    [[ ${CXX:-} == *clang* ]] || unset CC CXX
    configure asan -DBROKERSCOPE_FUZZ_COVERAGE=$full -DBROKERSCOPE_OPTIMIZE_DECODER_ONLY=$((1 - full))
  ); then
    extra_tests=$PWD/build/asan
    options+=(--also-build "$extra_tests")
    return 0
  fi
  grep -qsx 'BROKERSCOPE_HAS_LIBFUZZER:INTERNAL=' build/asan/CMakeCache.txt || exit 1
  # CMake would keep this result after clang is installed.
  rm build/asan/CMakeCache.txt
  [ "${CI:-}" != true ] || exit 1
  skipped="Missing: clang with libFuzzer. The tests under asan/ are skipped: the sanitizers and the fuzz corpora."
  say "$skipped"
}

# The first failed expectation lies thousands of lines up, and the end of a log is what gets read.
repeat_failure() {
  grep -aq ': Failure$' "$1" || return 0
  sed -n '/: Failure$/,$p' "$1" | sed -n 1,6p | cut -c1-600
  sed -n '/^The following tests FAILED:/,$p' "$1"
  grep -a 'tests passed, ' "$1" || true
}

# Where the tests have their brokers, apart from those that someone works with: what a run left behind is stopped.
export BROKERSCOPE_KAFKA_STATE=$PWD/build/$preset/kafka
# They do not live long enough for the optimizing compiler or the bytecode verifier to pay.
export BROKERSCOPE_KAFKA_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
stop_leftover_brokers() { scripts/kafka.sh stop --all >/dev/null 2>&1 || true; }
# Unity builds rarely hit the compiler cache, which costs time to fill.
export CCACHE_DISABLE=1
export QT_QPA_PLATFORM=${QT_QPA_PLATFORM:-offscreen}

bash scripts/install.sh build basic-test --optional "${groups[@]}"
add_tools_to_path

extra_tests='' skipped='' options=(--level "$level" ${filter[@]+"${filter[@]}"})
[ $level = basic ] || [ $quick = 1 ] || add_sanitizer_build
if [ $full = 1 ]; then
  # That it builds is the test: the same programs run in the other two builds.
  configure core-only -DBROKERSCOPE_TESTS=OFF
  options+=(--also-build "$PWD/build/core-only")
fi
configure $preset -DBROKERSCOPE_TESTS=ON "-DBROKERSCOPE_EXTRA_TEST_DIRS=$extra_tests"

# A build folder whose tests ctest does not see would pass unseen.
[ -z "$extra_tests" ] || ctest --test-dir "build/$preset" -N 2>/dev/null | grep ': asan/' >/dev/null ||
  fail "The tests of build/asan are missing from the ctest run: remove build/$preset and start again."

stop_leftover_brokers
trap stop_leftover_brokers EXIT
status=0
python3 scripts/testing/run_tests.py "$PWD/build/$preset" "${options[@]}" 7>&- | tee build/test-run.log || status=$?
[ $status = 0 ] || repeat_failure build/test-run.log
[ -z "$skipped" ] || say "$skipped"
exit $status

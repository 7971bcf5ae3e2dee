#!/usr/bin/env bash
# Installs what is missing, builds, and runs the tests in one ctest run.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
source scripts/setup/system.sh

usage() {
  cat <<'TEXT'
Usage: scripts/test.sh [--ci | --all | --quick | --full] [--filter REGEX]

Without options: one build, all unit and offline tests, and the window's five main tasks on one real broker. The build is that
of scripts/run.sh if it has run and there is no build/dev.

  --filter REGEX  build and run only the tests whose name matches, such as unit/core/groups or Suite.Case
  --ci            what CI runs: also the offline core under the sanitizers of g++, fuzz corpora, linters, and the main broker tests
  --all           as --ci, and also the other tests with real, secured and failing brokers
  --quick         as --all, but without the sanitizer build
  --full          as --all, and also fuzzing, the oldest Kafka, every variant of the broker tests, clang-tidy and g++ on everything,
                  the build without Qt, the compile checks for macOS and mingw, and the newest toolchain (needs micromamba)

Tests that lack an optional tool are skipped and named. With CI=true in the environment that is a failure.
TEXT
}

all=0 quick=0 full=0 level=all filter=()

say() { echo "test: $*" >&2; }
fail() { say "$*"; exit 1; }
end_phase() {
  say "$1 took $SECONDS s"
  SECONDS=0
}

while [ $# -gt 0 ]; do
  case $1 in
    --ci) all=1 level=ci; shift ;;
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
  level=full preset=full groups=(kafka secure test fuzz editor full)
elif [ $all = 1 ] || [ $quick = 1 ]; then
  preset=dev groups=(kafka secure test)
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

# add_sanitizer_build PRESET: its tests join the ctest run of the main build.
add_sanitizer_build() {
  (
    [[ $1 = asan || ${CXX:-} == *clang* ]] || unset CC CXX
    configure "$1"
  ) || exit 1
  extra_tests=$PWD/build/$1
  options+=(--also-build "$extra_tests")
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
end_phase installing

extra_tests='' options=(--level "$level" ${filter[@]+"${filter[@]}"})
[ ${#filter[@]} = 0 ] || python3 scripts/testing/edited_sources.py "build/$preset"
if [ $all = 1 ] && [ $quick$full = 00 ]; then
  add_sanitizer_build asan
elif [ $full = 1 ]; then
  add_sanitizer_build fuzz
  # That it builds is the test: the same programs run in the other two builds.
  configure core-only -DBROKERSCOPE_TESTS=OFF
  options+=(--also-build "$PWD/build/core-only")
fi
configure $preset -DBROKERSCOPE_TESTS=ON "-DBROKERSCOPE_EXTRA_TEST_DIRS=$extra_tests"

# A build folder whose tests ctest does not see would pass unseen.
[ -z "$extra_tests" ] || ctest --test-dir "build/$preset" -N 2>/dev/null | grep ": ${extra_tests##*/}/" >/dev/null ||
  fail "The tests of $extra_tests are missing from the ctest run: remove build/$preset and start again."

end_phase configuring

stop_leftover_brokers
trap stop_leftover_brokers EXIT
status=0
python3 scripts/testing/run_tests.py "$PWD/build/$preset" "${options[@]}" 7>&- | tee build/test-run.log || status=$?
[ $status = 0 ] || repeat_failure build/test-run.log
exit $status

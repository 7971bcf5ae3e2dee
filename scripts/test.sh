#!/usr/bin/env bash
# Installs what is missing, builds, and runs the tests and linters in one ctest run whose summary is the last thing printed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

usage() {
  cat <<'TEXT'
Usage: scripts/test.sh [--quick | --full] [--filter REGEX]

  --quick         the dev build alone, without sanitizers and fuzz corpora
  --full          also fuzzing, the core's tests without sanitizers, Kafka 3.9.2 and every variant of the broker tests,
                  the default compiler, the build without Qt, the compile checks for macOS and mingw,
                  the comparison with the released headers, and the newest toolchain (needs micromamba)
  --filter REGEX  only the test cases whose name matches; PROGRAM:all names a whole test program

With CI=true in the environment a test that cannot run, for want of Kafka, a compiler or a font, is a failure.
TEXT
}

quick=0 full=0 by_case=0 filter=()

say() { echo "test: $*" >&2; }
fail() { say "$*"; exit 1; }

while [ $# -gt 0 ]; do
  case $1 in
    --quick) quick=1; shift ;;
    --full) full=1; shift ;;
    --filter) [ $# -ge 2 ] || { say "--filter needs a value."; exit 2; }
      filter=(-R "$2"); shift 2 ;;
    -h|--help) usage; exit 0 ;;
    *) say "Unknown option $1."; usage >&2; exit 2 ;;
  esac
done
[ $quick$full != 11 ] || { say "--quick and --full exclude each other."; exit 2; }

# A program that ran as one test is called PROGRAM:all.
[ ${#filter[@]} = 0 ] || [[ ${filter[1]} == *:all* ]] || by_case=1

# Something that some tests need is not there: that is a failure where nobody reads notes.
lacking() {
  [ "${CI:-}" != true ] || fail "$1"
  say "$1 Those tests are left out."
}

build() {
  local preset=$1
  shift
  # Compilers are a tenth faster with huge pages.
  local -x GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864
  say "building $preset"
  mkdir -p build
  if ! { cmake --preset "$preset" -DBROKERSCOPE_OPTIMIZE_DECODER_ONLY=$((1 - full)) "$@" &&
    cmake --build --preset "$preset"; } >"build/test-$preset.log" 2>&1; then
    tail -n 60 "build/test-$preset.log" >&2
    fail "The $preset build failed: the lines above say where (all of it: build/test-$preset.log)."
  fi
}

# Their tests join the ctest run of the dev build.
build_extra() {
  [ $quick = 0 ] || return 0
  if ! command -v clang++-16 >/dev/null; then
    lacking "clang++-16 is missing: the sanitizers, the fuzz programs and the build without Qt need it."
    return 0
  fi
  build asan -DBROKERSCOPE_FUZZ_COVERAGE=$full
  extra="$PWD/build/asan"
}

# That it builds is the test: the same programs run in the other two builds, with one compiler each. For a subshell, which
# takes the time in which tests wait for brokers.
build_without_qt() {
  [ $full = 1 ] && [ -n "$extra" ] || return 0
  renice -n 19 -p $BASHPID >/dev/null || true
  build core-only -DBROKERSCOPE_TESTS=OFF
}

# Before the tests, so that no test's time limit includes a download.
fetch_kafka() {
  local version
  for version in 4.4.0 3.9.2; do
    scripts/kafka.sh jars --version "$version" >/dev/null && scripts/import_schemas --class-path "$version" >/dev/null && continue
    lacking "There is no Kafka $version for the tests: the line above says why."
    left_out+='|kafka'
    return 0
  done
}

fetch_linters() {
  python3 scripts/lint.py install && return 0
  lacking "ruff and mypy could not be installed: the lines above say why."
  left_out+='|python-lint'
}

# The first failed expectation lies thousands of lines up, and the end of a log is what gets read.
repeat_failure() {
  grep -aq ': Failure$' "$1" || return 0
  sed -n '/: Failure$/,$p' "$1" | sed -n 1,6p | cut -c1-600
  sed -n '/^The following tests FAILED:/,$p' "$1"
  grep -a 'tests passed, ' "$1" || true
}

# Where the tests have their brokers, apart from those that someone works with: what a run left behind is stopped.
export BROKERSCOPE_KAFKA_STATE=$PWD/build/dev/kafka
# They do not live long enough for the optimizing compiler or the bytecode verifier to pay.
export BROKERSCOPE_KAFKA_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
stop_leftover_brokers() { scripts/kafka.sh stop --all >/dev/null 2>&1 || true; }

# left_out: a regular expression over ctest labels.
extra='' left_out=full dev_options=()
[ $full${#filter[@]} = 00 ] || left_out='^$'
if [ $full = 1 ] && grep -qs '^CMAKE_CXX_COMPILER:.*clang++-16$' build/dev/CMakeCache.txt; then
  rm -rf build/dev/CMakeCache.txt build/dev/CMakeFiles
fi
# Files compiled as one save half of a first build (docs/decisions/0007-unity-builds.md). Who has configured dev keeps that choice.
[ "${CI:-}" != true ] && [ -f build/dev/CMakeCache.txt ] || dev_options=(-DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=64)
# In CI nobody starts a debugger; the sanitizers' build keeps its lines.
[ "${CI:-}" != true ] || dev_options+=(-DBROKERSCOPE_DEBUG_FLAGS=-O1)
# Unity builds rarely hit the compiler cache, which costs time to fill.
export CCACHE_DISABLE=1
bash scripts/install.sh build kafka secure test
[ $full = 0 ] || bash scripts/install.sh full windows
if [ $full = 1 ] && ! command -v micromamba >/dev/null; then
  lacking "micromamba is missing: the builds with the newest compiler and libraries need it."
  left_out+='|conda'
fi
# The downloads run beside the first build. The second calls find them cached, or report what failed.
(fetch_kafka; fetch_linters) >/dev/null 2>&1 &
build_extra
wait
fetch_kafka
fetch_linters
# The default run has the core's tests once, under the sanitizers.
core_tests=1
[ -z "$extra" ] || [ $full${#filter[@]} != 00 ] || core_tests=0
# clang compiles this tree much faster. A configured folder keeps its compiler, except that --full tests the one that releases use.
[ $core_tests = 1 ] || [ -f build/dev/CMakeCache.txt ] || dev_options+=(-DCMAKE_C_COMPILER=clang-16 -DCMAKE_CXX_COMPILER=clang++-16)
build dev -DBROKERSCOPE_CORE_TESTS=$core_tests -DBROKERSCOPE_TEST_CASES=$by_case "-DBROKERSCOPE_EXTRA_TEST_DIRS=$extra" \
  ${dev_options[@]+"${dev_options[@]}"}

# A build folder whose tests ctest does not see would pass unseen.
[ -z "$extra" ] || ctest --test-dir build/dev -N | grep ': asan/' >/dev/null ||
  fail "The tests of build/asan are missing from the ctest run: remove build/dev and start again."

stop_leftover_brokers
trap stop_leftover_brokers EXIT
build_without_qt &
without_qt=$! status=0
say "running the tests"
export QT_QPA_PLATFORM=${QT_QPA_PLATFORM:-offscreen}
# Two more than there are processors: tests with brokers wait much of their time, and clang-tidy takes only what the others leave.
ctest --test-dir build/dev --output-on-failure --no-tests=error -j "$(($(nproc 2>/dev/null || echo 2) + 2))" \
  ${filter[@]+"${filter[@]}"} -LE "$left_out" | tee build/test-run.log || status=$?
[ $status = 0 ] || repeat_failure build/test-run.log
wait $without_qt || fail "The build without Qt failed: see build/test-core-only.log."
exit $status

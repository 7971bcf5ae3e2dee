#!/usr/bin/env bash
# Runs the window (offscreen), the proxy and a group watch against three brokers with TLS and re-authentication, while groups churn
# and brokers are killed and frozen: scripts/soak.sh [--minutes N] [--asan]. tests/soak/soak.py has the checks. Linux only.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

minutes=30 build=release configure=(--preset release)
while [ $# -gt 0 ]; do
  case $1 in
    --minutes) minutes=${2:?--minutes needs a value}; shift 2 ;;
    --asan) build=soak-asan; shift
      configure=(--preset debug -B build/soak-asan -DCMAKE_UNITY_BUILD=ON -DCMAKE_UNITY_BUILD_BATCH_SIZE=64 -DBROKERSCOPE_TESTS=OFF
        -DBROKERSCOPE_WERROR=OFF -DBROKERSCOPE_SANITIZE=address "-DCMAKE_CXX_FLAGS_DEBUG=-O0 -g1") ;;
    -h|--help) sed -n '2,3s/^# //p' scripts/soak.sh; exit 0 ;;
    *) echo "soak.sh: Unknown option $1." >&2; exit 2 ;;
  esac
done

scripts/install.sh build kafka secure test >&2
cmake "${configure[@]}" >/dev/null
cmake --build "build/$build" --target bscope brokerscope >&2
export BSCOPE=$PWD/build/$build/app/cli/bscope BROKERSCOPE=$PWD/build/$build/app/gui/brokerscope PYTHONPATH=$PWD/tests/support
exec "$(scripts/kafka.sh serializers)" tests/soak/soak.py "$minutes"

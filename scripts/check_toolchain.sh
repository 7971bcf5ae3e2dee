#!/usr/bin/env bash
# Builds with the newest compiler and libraries of conda-forge; needs micromamba. Usage: scripts/check_toolchain.sh latest|libcxx
#   latest  builds both programs, and runs bscope
#   libcxx  runs the tests that need no Qt on libc++, hardened, with iterators that are no pointers
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

preset=${1:-}
case $preset in
  latest|libcxx) ;;
  *) sed -n '2,4s/^# //p' scripts/check_toolchain.sh; [[ $preset == -h || $preset == --help ]] || exit 2; exit 0 ;;
esac

# Remove this folder to get newer versions.
export BROKERSCOPE_CONDA_PREFIX=${BROKERSCOPE_CONDA_PREFIX:-$PWD/build/conda} CCACHE_DISABLE=1
[ -x "$BROKERSCOPE_CONDA_PREFIX/bin/clang++" ] ||
  micromamba create --quiet --yes --prefix "$BROKERSCOPE_CONDA_PREFIX" --override-channels --channel conda-forge \
    clangxx libcxx-devel qt6-main fmt nlohmann_json cli11 cpp-expected isa-l libarchive zstd lz4-c snappy zlib openssl libprotobuf

if [ "$preset" = libcxx ]; then
  cmake --preset libcxx
  cmake --build build/libcxx
  exec ctest --test-dir build/libcxx --output-on-failure --no-tests=error -j "$(nproc)" -E architecture
fi

# conda-forge has no QCustomPlot, no QtKeychain for Qt 6 and no OpenGL headers. Debian's come last, and need its C library.
gcc_folders=("$BROKERSCOPE_CONDA_PREFIX"/lib/gcc/*/*)
cmake --preset latest -DCMAKE_SYSROOT=/ "-DCMAKE_LIBRARY_ARCHITECTURE=$(gcc -print-multiarch)" \
  "-DCMAKE_CXX_FLAGS=--gcc-install-dir=${gcc_folders[0]}"
cmake --build build/latest
python3 tests/compatibility/cli_output_test.py build/latest/app/cli/bscope

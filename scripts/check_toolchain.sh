#!/usr/bin/env bash
# Builds with the newest compiler and libraries of conda-forge; needs micromamba. Usage: scripts/check_toolchain.sh latest|libcxx
#   latest  builds both programs, and runs bscope
#   libcxx  runs the tests that need no Qt on libc++, hardened, with iterators that are no pointers
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

preset=${1:-}
case $preset in
  latest) folder=conda packages=(qt6-main libprotobuf libutf8proc) ;;
  libcxx) folder=conda-libcxx packages=(libcxx-devel) ;;
  *) sed -n '2,4s/^# //p' scripts/check_toolchain.sh; [[ $preset == -h || $preset == --help ]] || exit 2; exit 0 ;;
esac

# Remove this folder to get newer versions.
export BROKERSCOPE_CONDA_PREFIX=${BROKERSCOPE_CONDA_PREFIX:-$PWD/build/$folder} CCACHE_DISABLE=1
[ -f "$BROKERSCOPE_CONDA_PREFIX/include/xxhash.h" ] ||
  micromamba create --quiet --yes --prefix "$BROKERSCOPE_CONDA_PREFIX" --override-channels --channel conda-forge \
    clangxx fmt nlohmann_json cli11 libarchive zstd lz4-c xxhash snappy zlib openssl yaml utfcpp "${packages[@]}"

# conda-forge's is built for libstdc++.
build_protobuf() {
  cmake -S . -B ../build -G Ninja "-DCMAKE_INSTALL_PREFIX=$prefix" "-DCMAKE_C_COMPILER=$prefix/bin/clang" \
    "-DCMAKE_CXX_COMPILER=$prefix/bin/clang++" "-DCMAKE_CXX_FLAGS=-w $BROKERSCOPE_LIBCXX_FLAGS" \
    -Dprotobuf_BUILD_{TESTS,PROTOC_BINARIES}=OFF -Dprotobuf_WITH_ZLIB=OFF
  cmake --build ../build --target install
}

if [ "$preset" = libcxx ]; then
  export BROKERSCOPE_LIBCXX_FLAGS="-stdlib=libc++ -D_LIBCPP_ABI_USE_WRAP_ITER_IN_STD_ARRAY -D_LIBCPP_ABI_USE_WRAP_ITER_IN_STD_STRING_VIEW"
  prefix=$BROKERSCOPE_CONDA_PREFIX cache=$BROKERSCOPE_CONDA_PREFIX/src
  # shellcheck source=packaging/debian_sources.sh
  source packaging/debian_sources.sh
  [ -f "$prefix/protobuf.version" ] || (update_sources; build_package protobuf) 3>&2
  cmake --preset libcxx
  cmake --build build/libcxx
  exec ctest --test-dir build/libcxx --output-on-failure --no-tests=error -j "$(nproc)" -E architecture
fi

# conda-forge has no QCustomPlot, no QtKeychain for Qt 6 and no OpenGL headers. Debian's come last, and need its C library.
# With RPATH instead of RUNPATH they too load the newest Qt.
gcc_folders=("$BROKERSCOPE_CONDA_PREFIX"/lib/gcc/*/*)
cmake --preset latest -DCMAKE_SYSROOT=/ "-DCMAKE_LIBRARY_ARCHITECTURE=$(gcc -print-multiarch)" \
  "-DCMAKE_CXX_FLAGS=--gcc-install-dir=${gcc_folders[0]}" -DCMAKE_EXE_LINKER_FLAGS=-Wl,--disable-new-dtags
cmake --build build/latest
python3 tests/compatibility/cli_output_test.py build/latest/app/cli/bscope
BSCOPE=$PWD/build/latest/app/cli/bscope PYTHONPATH=tests/support:tests/faults python3 tests/payloads/schemas_test.py

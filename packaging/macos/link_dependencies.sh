#!/usr/bin/env bash
# Installs a cross compiler and the macOS libraries for scripts/link_macos.py, and prints their folder. The argument is zig's pip requirement.
# They are cached in ~/.cache/brokerscope/macos.
set -euo pipefail

zig=${1:?Usage: link_dependencies.sh ziglang==VERSION}
qt_release=6.12
cache=${XDG_CACHE_HOME:-$HOME/.cache}/brokerscope/macos
prefix=$cache/qt-$qt_release
# shellcheck source=packaging/debian_sources.sh
source "$(dirname "${BASH_SOURCE[0]}")/../debian_sources.sh"

install_binaries() {
  local wheels=(python3 -m pip install --quiet --no-deps --no-compile --only-binary :all: --target "$prefix/wheels") compiler
  rm -rf "$prefix"
  CONDA_OVERRIDE_OSX=14.4 micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge \
    --platform osx-arm64 libcxx libarchive zstd lz4-c zlib openssl yaml libutf8proc
  python3 -m venv "$cache/venv"
  PATH=$cache/venv/bin:$PATH
  "${wheels[@]}" "$zig"
  "${wheels[@]}" --platform macosx_15_0_universal2 "PySide6-Essentials==$qt_release.*"
  for compiler in cc c++; do
    printf '#!/bin/bash\nexec %q %s -target aarch64-macos.14.4 -O0 -g0 -fno-sanitize=undefined "$@"\n' \
      "$prefix/wheels/ziglang/zig" $compiler | install /dev/stdin "$prefix/bin/$compiler"
  done
  # lld 16 does not know that architecture.
  sed 's/arm64e\.x1-/arm64e-/g' "$prefix/wheels/ziglang/lib/libc/darwin/libSystem.tbd" >"$prefix/lib/libSystem.tbd"
}

configure() {
  cmake -S . -B ../build -G Ninja -DCMAKE_SYSTEM_NAME=Generic -DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY \
    "-DCMAKE_C_COMPILER=$prefix/bin/cc" "-DCMAKE_CXX_COMPILER=$prefix/bin/c++" -DCMAKE_AR=/usr/bin/llvm-ar-22 \
    -DCMAKE_RANLIB=/usr/bin/llvm-ranlib-22 "$@"
}
build_snappy() {
  dpkg-source --after-build --unapply-patches .  # they add a second library of the same name
  configure -DSNAPPY_BUILD_{TESTS,BENCHMARKS}=OFF -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG=-frtti  # as in vcpkg.json
  cmake --build ../build --target snappy
  install -t "$prefix/lib" ../build/libsnappy.a
}
build_protobuf() {
  configure -Dprotobuf_BUILD_{TESTS,PROTOC_BINARIES}=OFF -Dprotobuf_WITH_ZLIB=OFF
  cmake --build ../build --target libprotobuf
  install -t "$prefix/lib" ../build/libprotobuf.a
}
build_fmtlib() { "$prefix/bin/c++" -std=c++23 -w -Iinclude -c src/format.cc -o "$prefix/lib/fmt.o"; }

{
  [[ -f $prefix/lib/libSystem.tbd && -f $prefix/include/utf8proc.h ]] || install_binaries
  for package in snappy protobuf fmtlib qcustomplot; do
    [ ! -f "$prefix/$package.version" ] || continue
    update_sources
    (build_package $package)
  done
} >&2 3>&2
echo "$prefix"

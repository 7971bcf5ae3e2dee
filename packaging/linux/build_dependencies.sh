#!/usr/bin/env bash
# Installs the tarball's compiler and libraries from conda-forge, for glibc 2.28, and prints their folder. Two come from Debian's sources.
# They are cached in ~/.cache/brokerscope/portable; delete that folder to pick up updates.
set -euo pipefail

cache=${XDG_CACHE_HOME:-$HOME/.cache}/brokerscope/portable
prefix=$cache/prefix
# shellcheck source=packaging/debian_sources.sh
source "$(dirname "${BASH_SOURCE[0]}")/../debian_sources.sh"

# From the upstream archive alone: Debian's packaging is not needed.
build_qtkeychain() {
  local work=$cache/work-qtkeychain
  rm -rf "$work"
  mkdir -p "$work/source"
  cd "$work"
  apt-get "${apt_options[@]}" source --download-only --only-source --tar-only qtkeychain
  cd source
  tar -xf ../*.orig.tar.gz --strip-components 1
  PKG_CONFIG_LIBDIR=$prefix/lib/pkgconfig cmake -S . -B ../build -G Ninja -DCMAKE_BUILD_TYPE=Release "-DCMAKE_"{INSTALL_PREFIX,PREFIX_PATH}"=$prefix" \
    "-DCMAKE_CXX_COMPILER=$prefix/bin/clang++" -DCMAKE_INSTALL_LIBDIR=lib -DBUILD_WITH_QT6=ON -DBUILD_{TRANSLATIONS,TESTING,TEST_APPLICATION}=OFF
  cmake --build ../build --target install
  cp COPYING "$prefix/licenses/qtkeychain.txt"
  basename ../*.orig.tar.gz .orig.tar.gz | tr _ ' ' >"$prefix/qtkeychain.version"
}

if [ ! -f "$prefix/qtkeychain.version" ] || [ ! -f "$prefix/include/xxhash.h" ]; then
  command -v micromamba >/dev/null || { echo "package: the tarball needs micromamba on the PATH" >&2; exit 1; }
  {
    rm -rf "$prefix"
    CONDA_OVERRIDE_GLIBC=2.28 micromamba create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge \
      clangxx sysroot_linux-64=2.28 libgl-devel qt6-main fmt nlohmann_json cli11 libarchive zstd lz4-c xxhash snappy zlib \
      openssl libprotobuf yaml libutf8proc utfcpp libsecret glib libgcrypt-devel
    update_sources
    (build_package qcustomplot)
    (build_qtkeychain)
  } >&2 3>&2
fi
echo "$prefix"

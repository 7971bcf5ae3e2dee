#!/usr/bin/env bash
# Builds the libraries for Windows from Debian 13's source packages (Qt: the system's), and prints the folder that they are installed in.
# They are cached in ~/.cache/brokerscope/windows; delete that folder to pick up Debian's updates.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/brokerscope/windows
export BROKERSCOPE_MINGW_PREFIX=$cache/prefix CCACHE_DISABLE=1
prefix=$BROKERSCOPE_MINGW_PREFIX
cross=x86_64-w64-mingw32
compiler=$(bash "$here/install_compiler.sh")
PATH=$compiler/bin:$PATH
# shellcheck source=packaging/debian_sources.sh
source "$here/../debian_sources.sh"

with_cmake() {
  local source=$1
  shift
  cmake -S "$source" -B ../build -G Ninja --toolchain "$here/toolchain.cmake" -DCMAKE_BUILD_TYPE=Release "-DCMAKE_INSTALL_PREFIX=$prefix" \
    "-DCMAKE_PREFIX_PATH=$prefix" -DBUILD_SHARED_LIBS=OFF -DBUILD_TESTING=OFF "$@"
  cmake --build ../build --parallel "$(nproc)" --target install
}

build_zlib() {
  $cross-gcc -O2 -c ./*.c
  $cross-ar rcs libz.a ./*.o
  install -Dt "$prefix/lib" libz.a
  install -Dt "$prefix/include" zlib.h zconf.h
}
build_bzip2() {
  make "CC=$cross-gcc" "AR=$cross-ar" "RANLIB=$cross-ranlib" libbz2.a
  install -Dt "$prefix/lib" libbz2.a
  install -Dt "$prefix/include" bzlib.h
}
build_xz_utils() {
  ./configure "--host=$cross" "--prefix=$prefix" "CC=$cross-gcc" --disable-shared --disable-nls
  make -C src/liblzma -j"$(nproc)" install
}
build_libzstd() { with_cmake build/cmake -DZSTD_BUILD_{PROGRAMS,SHARED}=OFF -DZSTD_LEGACY_SUPPORT=OFF; }
build_lz4() {
  patch -R -p1 <debian/patches/use-system-xxhash.patch
  with_cmake build/cmake -DLZ4_BUILD_{CLI,LEGACY_LZ4C}=OFF
}
# Debian's patch adds the static library beside the shared one.
build_snappy() {
  with_cmake . -DBUILD_SHARED_LIBS=ON -DSNAPPY_BUILD_{TESTS,BENCHMARKS}=OFF
  rm -r "$prefix"/{bin/libsnappy.dll,lib/libsnappy.dll.a,lib/cmake/Snappy}
}
# The result of one check is given, since its program cannot be run here.
build_libarchive() {
  with_cmake . -DENABLE_{OPENSSL,LIBB2,LIBXML2,EXPAT,PCREPOSIX,ICONV,CNG,TAR,CPIO,CAT,UNZIP,PCRE2POSIX,ACL,XATTR,TEST,WERROR}=OFF \
    -DZLIB_WINAPI_EXITCODE=1 -DZLIB_WINAPI_EXITCODE__TRYRUN_OUTPUT= "-DCMAKE_C_FLAGS=-DLZMA_API_STATIC -DUSE_BZIP2_STATIC"
}
build_openssl() {
  ./Configure mingw64 "--cross-compile-prefix=$cross-" CC=gcc "--prefix=$prefix" --libdir=lib --openssldir='C:/Program Files/Common Files/SSL' \
    no-shared no-module no-tests no-engine no-apps no-docs no-quic
  make -j"$(nproc)" build_libs
  make install_dev
}
build_protobuf() { with_cmake . -Dprotobuf_BUILD_{TESTS,PROTOC_BINARIES}=OFF -Dprotobuf_WITH_ZLIB=OFF; }
build_libyaml() { with_cmake . -DBUILD_TESTING=OFF; }
build_utf8proc() { with_cmake .; }
build_fmtlib() { with_cmake . -DFMT_{TEST,DOC}=OFF; }
build_googletest() { with_cmake .; }
# Qt stays shared, so that users can replace it (LGPL). Debian's source lacks the header that tablet events need.
build_qt6_base() {
  # Qt 6.4 refers to its DirectWrite classes, but builds them only along with Direct2D.
  sed -i 's/QT_CONFIG(directwrite3\?)/QT_CONFIG(direct2d)/' src/printsupport/platform/windows/qprintengine_win.cpp \
    src/plugins/platforms/windows/qwindowsintegration.cpp
  with_cmake . -DBUILD_SHARED_LIBS=ON -DQT_BUILD_{EXAMPLES,TESTS}=OFF -DINPUT_opengl=no -DFEATURE_optimize_size=ON \
    -DFEATURE_{sql,xml,concurrent,vulkan,dbus,icu,glib,zstd,openssl,tabletevent,jpeg,gif,direct2d,tuiotouch}=OFF \
    -DFEATURE_system_{zlib,png,freetype,harfbuzz,pcre2,doubleconversion,textmarkdownreader}=OFF
}
# It finds the header of the prefix's zlib before that of Qt's own copy, so it must link that library too.
build_qt6_svg() {
  sed -i "s#Qt::ZlibPrivate#$prefix/lib/libz.a#" src/svg/CMakeLists.txt
  with_cmake . -DBUILD_SHARED_LIBS=ON -DQT_BUILD_{EXAMPLES,TESTS}=OFF
}

# Header-only libraries are the same on every system, so the installed packages serve.
copy_headers() {
  dpkg -L "$1" | sed -nE 's#^/usr/((include|share/cmake|lib/cmake)/.*\..*)#\1#p' | (cd /usr && xargs cp -p --parents -t "$prefix")
  dpkg-query -W "$1" | sed -E 's/(:[a-z0-9]+)?\t/ /' >"$prefix/$1.version"
  install -D -m 644 "/usr/share/doc/$1/copyright" "$prefix/licenses/$1.txt"
}

if [ $# = 1 ]; then
  build_package "$1"
  exit
fi
is_updated=0
# A version file marks its package as built.
for package in zlib bzip2 xz-utils libzstd lz4 snappy libarchive protobuf libyaml utf8proc fmtlib qcustomplot qt6-base qt6-svg openssl googletest; do
  [ ! -f "$prefix/$package.version" ] || continue
  [ $is_updated = 1 ] || update_sources >&2
  is_updated=1
  echo "package: building $package for Windows" >&2
  if ! bash "$here/build_dependencies.sh" "$package" 3>&2 >"$cache/$package.log" 2>&1; then
    if [ $package = qt6-svg ] && [ ! -d "$cache/work-$package/source" ]; then
      echo "package: warning: going on without Qt SVG; this build cannot export timelines as SVG" >&2
      continue
    fi
    tail -n 30 "$cache/$package.log" >&2
    echo "package: $package failed; see $cache/$package.log" >&2
    exit 1
  fi
done
cp "$compiler"/licenses/* "$prefix/licenses"
for package in nlohmann-json3-dev libcli11-dev libxxhash-dev libutfcpp-dev; do copy_headers $package; done
echo "$prefix"

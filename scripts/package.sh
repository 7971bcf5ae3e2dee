#!/usr/bin/env bash
# Builds the packages of one system into build/packages, on Debian 12. Installs what is missing.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

usage() {
  cat <<'TEXT'
Usage: scripts/package.sh linux | deb | tarball | windows

  linux     the next two
  deb       a package for Debian 12
  tarball   with its own Qt and libraries, for glibc 2.28 and later; needs micromamba
  windows   an installer and a zip, cross-built with mingw-w64; needs micromamba; the first run builds Qt and the other libraries
TEXT
}

case ${1:-} in
  linux)
    scripts/package.sh deb
    exec scripts/package.sh tarball
    ;;
  tarball)
    bash scripts/install.sh build package
    BROKERSCOPE_PORTABLE_PREFIX=$(bash packaging/linux/build_dependencies.sh)
    export BROKERSCOPE_PORTABLE_PREFIX
    preset=portable
    ;;
  deb)
    bash scripts/install.sh build package
    desktop-file-validate packaging/linux/*.desktop
    appstreamcli validate --no-net packaging/linux/*.metainfo.xml
    preset=deb
    ;;
  windows)
    bash scripts/install.sh build package windows
    BROKERSCOPE_MINGW_PREFIX=$(bash packaging/windows/build_dependencies.sh)
    export BROKERSCOPE_MINGW_PREFIX
    preset=mingw
    ;;
  -h | --help) usage; exit 0 ;;
  *) usage >&2; exit 2 ;;
esac

cmake --preset "$preset"
cmake --build --preset "$preset" --target bscope brokerscope
cpack --config "build/$preset/CPackConfig.cmake" -B build/packages
rm -rf build/packages/_CPack_Packages
ls -lh build/packages

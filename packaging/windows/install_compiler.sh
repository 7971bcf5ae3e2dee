#!/usr/bin/env bash
# Installs conda-forge's mingw-w64 compiler in ~/.cache/brokerscope/windows, and prints the folder that it is installed in.
# Debian 12's is GCC 12, whose library lacks parts of C++23. conda-forge has no GCC 16 for this target.
set -euo pipefail

readonly gcc_version=15
compiler=${XDG_CACHE_HOME:-$HOME/.cache}/brokerscope/windows/compiler

if [ ! -f "$compiler/licenses/mingw-w64.txt" ]; then
  command -v micromamba >/dev/null || { echo "The compiler for Windows needs micromamba on the PATH." >&2; exit 1; }
  rm -rf "$compiler"
  micromamba create --quiet --yes --prefix "$compiler" --override-channels --channel conda-forge "gxx_impl_win-64=$gcc_version" >&2
  # The runtime's packages have no licence text; this one of the same project has it.
  package=$(sed -n 's/.*"extracted_package_dir": "\(.*\)".*/\1/p' "$compiler"/conda-meta/mingw-w64-*-winpthreads-*.json)
  install -D -m 644 "$compiler/share/licenses/gcc/RUNTIME.LIBRARY.EXCEPTION" "$compiler/licenses/gcc-runtime.txt"
  cat "$package"/info/licenses/COPYING.MinGW-w64/*.txt >"$compiler/licenses/mingw-w64.txt"
fi
echo "$compiler"

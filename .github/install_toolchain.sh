#!/usr/bin/env bash
# Gives the workflow's Debian 12 container the toolchain that docs/development/building.md asks for, from conda-forge. Run it as root.
set -euo pipefail

readonly prefix=/opt/toolchain
apt-get install -y --no-install-recommends bzip2 curl gcc libc6-dev
multiarch=$(gcc -print-multiarch)

curl -fsSL https://micro.mamba.pm/api/micromamba/linux-64/latest | tar -xj -C /usr/local bin/micromamba
micromamba create --quiet --yes --prefix $prefix --override-channels --channel conda-forge \
  gxx_impl_linux-64=16 cmake=4.4 python=3.15 openjdk=25 maven
# Otherwise the packages would search the prefix for their libraries.
sed -i 's/%{!static:-rpath [^}]*}//' $prefix/lib/gcc/x86_64-conda-linux-gnu/*/specs

# Only these programs, so that CMake finds Debian's libraries and not those in the prefix.
for program in cmake ctest cpack python3 java javac keytool mvn; do
  printf '#!/bin/sh\nexec %s "$@"\n' $prefix/bin/$program >/usr/local/bin/$program
  chmod +x /usr/local/bin/$program
done

# Both compilers use the new libstdc++ with Debian's C library.
printf '#!/bin/sh\nexec %s --sysroot=/ -idirafter /usr/include/%s -B/usr/lib/%s "$@"\n' \
  $prefix/bin/x86_64-conda-linux-gnu-g++ "$multiarch" "$multiarch" >/usr/local/bin/c++
chmod +x /usr/local/bin/c++
mkdir -p /usr/lib/llvm-22/bin
echo "--gcc-install-dir=$(echo $prefix/lib/gcc/x86_64-conda-linux-gnu/*)" >/usr/lib/llvm-22/bin/x86_64-pc-linux-gnu.cfg
cp -P $prefix/lib/libstdc++.so.6* /usr/local/lib
ldconfig

name: Build, test and package

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

defaults:
  run:
    shell: bash

# An artifact named package-* has been started once. No platform waits for another.
jobs:
  linux:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v5
      - run: .github/install_toolchain.sh
      - run: .ci/run
      - run: scripts/package.sh linux
      - run: packaging/start_package.sh build/packages/*.deb build/packages/*.tar.xz
      - uses: actions/upload-artifact@v6
        with:
          name: package-linux
          path: build/packages/

  windows-build:
    runs-on: ubuntu-latest
    container: debian:12
    env:
      XDG_CACHE_HOME: /var/cache/packaging
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates zstd
      - uses: actions/checkout@v5
      - run: .github/install_toolchain.sh
      # The month is in the key, so that the libraries get Debian's security updates.
      - id: libraries
        run: echo "key=mingw-$(date +%Y-%m)-${{ hashFiles('packaging/windows/*', 'packaging/debian_sources.sh') }}" >>"$GITHUB_OUTPUT"
      - uses: actions/cache/restore@v5
        with:
          path: /var/cache/packaging/brokerscope/windows/prefix
          key: ${{ steps.libraries.outputs.key }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ${{ steps.libraries.outputs.key }}-
      - run: scripts/package.sh windows
      - if: ${{ !cancelled() }}
        uses: actions/cache/save@v5
        with:
          path: /var/cache/packaging/brokerscope/windows/prefix
          key: ${{ steps.libraries.outputs.key }}-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v6
        with:
          name: unstarted-windows
          path: build/packages/
          retention-days: 1

  windows:
    needs: windows-build
    runs-on: windows-2022
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          name: unstarted-windows
          path: build/packages
      - run: packaging/start_package.sh build/packages/*.zip build/packages/*.exe
      - uses: actions/upload-artifact@v6
        with:
          name: package-windows
          path: build/packages/

  macos:
    runs-on: macos-15
    env:
      VCPKG_ROOT: ${{ github.workspace }}/build/vcpkg
      VCPKG_BINARY_SOURCES: clear;files,${{ github.workspace }}/build/vcpkg-cache,readwrite
    steps:
      - uses: actions/checkout@v5
      - uses: actions/checkout@v5
        with:
          repository: microsoft/vcpkg
          path: build/vcpkg
          fetch-depth: 0  # the baseline of vcpkg.json is an older commit
      - uses: actions/cache/restore@v5
        with:
          path: build/vcpkg-cache
          key: vcpkg-macos-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: vcpkg-macos-
      - run: brew install autoconf autoconf-archive automake libtool cmake python@3.15
      - run: cmake --preset macos -DBROKERSCOPE_TESTS=ON
      - if: ${{ !cancelled() }}
        uses: actions/cache/save@v5
        with:
          path: build/vcpkg-cache
          key: vcpkg-macos-${{ github.run_id }}-${{ github.run_attempt }}
      - run: cmake --build --preset macos
      - run: ctest --test-dir build/macos --output-on-failure --no-tests=error -R unit/core
      - run: cpack --config build/macos/CPackConfig.cmake -B build/packages
      - run: packaging/start_package.sh build/packages/*.dmg
      - uses: actions/upload-artifact@v6
        with:
          name: package-macos
          path: build/packages/brokerscope-*

  # The draft gets the packages of the platforms that passed.
  release:
    if: ${{ !cancelled() && github.ref_type == 'tag' && contains(needs.*.result, 'success') }}
    needs: [linux, windows, macos]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          pattern: package-*
          merge-multiple: true
      - run: sha256sum --check ./*.sha256
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --notes 'See CHANGELOG.md.' ./*
        env:
          GH_TOKEN: ${{ github.token }}

name: Build, test and package

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-latest
    container: debian:12
    steps:
      - run: apt-get update && apt-get install -y git ca-certificates
      - uses: actions/checkout@v4
      - run: .ci/run
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: scripts/package.sh linux
      - uses: actions/upload-artifact@v4
        with:
          name: linux
          path: build/packages/

  native:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: windows, runner: windows-2022, triplet: x64-windows-static-md }
          - { name: macos, runner: macos-15, triplet: arm64-osx }
    name: ${{ matrix.name }}
    runs-on: ${{ matrix.runner }}
    defaults:
      run:
        shell: bash
    env:
      VCPKG_BINARY_SOURCES: clear;files,${{ github.workspace }}/build/vcpkg-cache,readwrite
    steps:
      - uses: actions/checkout@v4
      - uses: actions/checkout@v4
        with:
          repository: microsoft/vcpkg
          path: build/vcpkg
          fetch-depth: 0  # the baseline of vcpkg.json is an older commit
      - uses: actions/cache@v4
        with:
          path: build/vcpkg-cache
          key: vcpkg-${{ matrix.triplet }}-${{ github.run_id }}
          restore-keys: vcpkg-${{ matrix.triplet }}-
      - if: matrix.name == 'windows'
        uses: ilammy/msvc-dev-cmd@v1
      # Visual Studio's environment sets VCPKG_ROOT to its own copy, so ours must come after it.
      - run: echo "VCPKG_ROOT=$GITHUB_WORKSPACE/build/vcpkg" >>"$GITHUB_ENV"
      - if: matrix.name == 'macos'
        run: brew install autoconf autoconf-archive automake libtool
      - run: cmake --preset native -DVCPKG_TARGET_TRIPLET=${{ matrix.triplet }} -DBROKERSCOPE_TESTS=ON
      - run: cmake --build --preset native
      - run: ctest --test-dir build/native --output-on-failure --no-tests=error -R unit/core
      - run: cpack --config build/native/CPackConfig.cmake -B build/packages
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.name }}
          path: build/packages/brokerscope-*

  release:
    if: github.ref_type == 'tag'
    needs: [linux, native]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - run: sha256sum --check ./*.sha256
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --notes 'See CHANGELOG.md.' ./*
        env:
          GH_TOKEN: ${{ github.token }}

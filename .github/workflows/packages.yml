# Builds the packages for Linux, macOS and Windows. This workflow has not been run yet.
name: packages
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  build:
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-24.04, macos-14, windows-2022]
    runs-on: ${{ matrix.system }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Install the Linux packaging tools
        if: runner.os == 'Linux'
        run: sudo apt-get -q update && sudo apt-get -qy install --no-install-recommends fakeroot rpm xvfb xauth libgtk-3-0t64 libxtst6 libxxf86vm1
      - run: installers/build
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ runner.os }}
          path: |
            target/packages/*.deb
            target/packages/*.rpm
            target/packages/*.tar.gz
            target/packages/*.dmg
            target/packages/*.msi

# A push to main publishes the page, and a tag makes a release. docs/contributing/publishing.md says how to turn this on.
name: Publish

on:
  push:
    branches: [main]
    tags: ["v*"]
  workflow_dispatch:

# Runs for the same branch take turns, so that an older page cannot replace a newer one.
concurrency: publish-${{ github.ref }}

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      all: ${{ github.ref_type == 'tag' }}

  dist:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          cache: dist
      - if: github.ref_type == 'tag'
        run: cargo xtask tag "$GITHUB_REF_NAME"
      - run: cargo xtask dist
        env:
          # A release is also unpacked on other hosts, so it gets no address.
          ZABLAB_SITE: ${{ github.ref_type == 'branch' && vars.ZABLAB_SITE || '' }}
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist
          if-no-files-found: error

  binary:
    # Each archive holds the page, for `zablab live`.
    needs: dist
    if: github.ref_type == 'tag'
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: ubuntu-latest, arch: x86_64 }
          - { runner: ubuntu-26.04-arm, arch: aarch64 }
          - { runner: macos-latest, arch: aarch64 }
          # GitHub retires its Intel Macs, so this binary is cross-compiled and tested in Rosetta.
          - { runner: macos-latest, arch: x86_64 }
          - { runner: windows-latest, arch: x86_64 }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask tag "$GITHUB_REF_NAME"
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - if: runner.os == 'macOS' && matrix.arch == 'x86_64'
        run: arch -x86_64 /usr/bin/true || sudo softwareupdate --install-rosetta --agree-to-license
      - run: cargo xtask binary --arch ${{ matrix.arch }}
      - uses: actions/upload-artifact@v7
        with:
          name: binary-${{ matrix.runner }}-${{ matrix.arch }}
          path: target/binaries
          if-no-files-found: error

  site:
    needs: [test, dist, binary]
    # A version's folder never changes, so it waits for the binaries too. They are skipped unless this is a tag.
    if: >-
      !cancelled() && needs.test.result == 'success' && needs.dist.result == 'success'
      && (needs.binary.result == 'success' || github.ref == 'refs/heads/main')
    runs-on: ubuntu-latest
    timeout-minutes: 20
    concurrency: site
    permissions:
      contents: write
      actions: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - run: rustup toolchain install --no-self-update
      - if: github.ref_type == 'branch'
        run: cargo xtask site --push
      - if: github.ref_type == 'tag'
        run: cargo xtask site --push --tag "$GITHUB_REF_NAME"
      - run: gh workflow run pages.yml --ref main
        env:
          GH_TOKEN: ${{ github.token }}

  release:
    needs: [test, dist, binary]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: dist
          path: dist
      - uses: actions/download-artifact@v8
        with:
          pattern: binary-*
          path: binaries
          merge-multiple: true
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          CHANGELOG: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}/CHANGELOG.md
        run: >-
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "ZabLab ${GITHUB_REF_NAME#v}"
          --prerelease=${{ contains(github.ref_name, '-') }}
          --notes "Download zablab.html and open it: it is the whole page. See the [changelog]($CHANGELOG)."
          dist/zablab.html dist/*.zip dist/*.tgz binaries/*

# Runs the parts of the test run side by side. publish.yml calls this for every push to main and for every tag, and
# nightly.yml every night.
name: Test

on:
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Whether to run the whole sweeps and the long parts too.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.parts }}
    strategy:
      fail-fast: false
      matrix:
        parts: [quick, lints, native, oracle, wasm, page, browsers, rustdoc platforms install]
        exclude:
          - parts: ${{ inputs.all && 'none' || 'rustdoc platforms install' }}
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.all && 150 || 60 }}
    # As root on Debian, xtask installs the browsers and ZooKeeper itself.
    container:
      image: rust:1-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with:
          cache: ${{ matrix.parts }}
      - run: cargo xtask test ${{ inputs.all && 'all' || '' }} ${{ matrix.parts }}

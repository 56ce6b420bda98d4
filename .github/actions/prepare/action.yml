name: Prepare the container
description: Installs the project's Rust and Node.js, and restores the build tools and compiled dependencies.

inputs:
  cache:
    description: The name of the cache. Jobs that compile different things need different names.
    required: true

runs:
  using: composite
  steps:
    # Firefox refuses to run as root in a home folder of another user.
    - run: chown root "$HOME"
      shell: bash
    # The checkout belongs to the runner's user, and git refuses another user's repository.
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    - run: rustup toolchain install --no-self-update
      shell: bash
    - uses: actions/setup-node@v7
      with:
        node-version-file: .node-version
    - uses: actions/cache@v6
      with:
        path: |
          ~/.cache/zablab/build
          ~/.cache/zablab/tools
          /usr/local/cargo/registry
        key: ${{ inputs.cache }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock', 'xtask/wasm-bindgen/Cargo.lock', 'xtask/src/tools/*') }}
        restore-keys: ${{ inputs.cache }}-

name: toolchain
description: Installs Node.js and the Rust of rust-toolchain.toml in a Debian container. The scripts in make/ install the rest.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 26
        package-manager-cache: false
    - name: Install Rust
      shell: bash
      run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        curl --proto '=https' -sSf https://sh.rustup.rs | sh -s -- -y --profile minimal --default-toolchain none
        echo "$HOME/.cargo/bin" >>"$GITHUB_PATH"
        "$HOME/.cargo/bin/rustup" toolchain install

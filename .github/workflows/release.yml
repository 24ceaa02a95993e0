# A tag such as v1.2.3 publishes a release. The work is in make/package.sh, so that it can be tried without GitHub.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}

jobs:
  build:
    strategy:
      matrix:
        include:
          - { architecture: amd64, runner: ubuntu-24.04 }
          - { architecture: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    # A binary that is built on a newer system needs a newer glibc.
    container: debian:12
    steps:
      - name: Install the system's tools
        run: apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates curl git gcc libc6-dev make xz-utils
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - run: cargo install --locked cargo-auditable
      - run: bash make/package.sh build
        env:
          TAG: ${{ github.ref_name }}
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: quorum-${{ matrix.architecture }}
          path: target/package/files/
          if-no-files-found: error

  # Tries the release's own binary. Not in a container, because it starts containers itself.
  operations:
    needs: build
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: quorum-amd64
          path: target/package/files/
      - run: tar -C target/package --strip-components 1 -xzf target/package/files/quorum-*-linux-amd64.tar.gz
      # The runner's conda, which fetches the programs that Debian lacks, must be on root's path.
      - run: sudo env "PATH=$PATH:$CONDA/bin" make operations QUORUM=target/package/quorum

  client:
    needs: build
    strategy:
      matrix:
        include:
          - { system: macos-arm64, runner: macos-15 }
          - { system: windows-amd64, runner: windows-2025 }
    runs-on: ${{ matrix.runner }}
    defaults:
      run:
        shell: bash
    steps:
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - run: bash make/package/client.sh ${{ matrix.system }}
      - name: Play an agent's round against a server that is built here
        if: runner.os == 'macOS'
        run: |
          brew install postgresql@18
          cargo build --locked --package server
          DATABASE_URL=$(bash make/database.sh start round fast) bash make/package/round.sh "$PWD/target/release/quorum" "$PWD/target/debug/quorum"
      - if: runner.os == 'Windows'
        uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: quorum-amd64
          path: target/linux/
      - name: Play an agent's round against the Debian package in WSL
        if: runner.os == 'Windows'
        env:
          # Git's Bash would turn Linux paths in arguments into Windows paths.
          MSYS2_ARG_CONV_EXCL: "*"
        run: |
          wsl --install Debian --no-launch
          wsl -d Debian -u root -e sh -c 'apt-get update -qq && apt-get install -y -qq postgresql && service postgresql start'
          wsl -d Debian -u root -e sh -c 'apt-get install -y -qq ./target/linux/quorum_*.deb'
          bash make/package/round.sh "$PWD/target/release/quorum.exe" wsl -d Debian -u quorum -e quorum
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: quorum-${{ matrix.system }}
          path: target/package/files/
          if-no-files-found: error

  publish:
    needs: [build, operations, client]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
      artifact-metadata: write
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          path: target/package/files/
          merge-multiple: true
      - name: Name the registry after the repository's owner
        # An image's name must be in lower case.
        run: echo "REGISTRY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV"
      - run: bash make/package.sh assemble
      # buildah, helm and the attestations all read Docker's credentials.
      - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env:
          TOKEN: ${{ github.token }}
      - id: image
        run: |
          bash make/package.sh publish
          echo "digest=$(cat target/package/digest)" >>"$GITHUB_OUTPUT"
      - name: Attest the files
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-checksums: target/package/files/SHA256SUMS
      - name: Attest the image
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ env.REGISTRY }}/quorum
          subject-digest: ${{ steps.image.outputs.digest }}
          push-to-registry: true
      - name: Attest what the image contains
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ env.REGISTRY }}/quorum
          subject-digest: ${{ steps.image.outputs.digest }}
          sbom-path: target/package/files/sbom-amd64.spdx.json
          push-to-registry: true
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/package/notes.md target/package/files/*
        env:
          GH_TOKEN: ${{ github.token }}

# Runs the long versions of all proofs every week, and on request. Each has a job of its own, because GitHub ends a job after six hours.
name: prove

on:
  schedule:
    - cron: "17 3 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      checks: ${{ steps.list.outputs.checks }}
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      # Without the checks that need an outside corpus, and without those that start containers. `operations` runs for each release.
      - id: list
        run: |
          checks=$(awk '/^(prove|long) / && $2 !~ /^(operations|newcomer|docker)$/ { print $2 }' make/prove.sh | jq --raw-input . | jq --compact-output --slurp .)
          echo "checks=$checks" >>"$GITHUB_OUTPUT"

  prove:
    needs: list
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        check: ${{ fromJSON(needs.list.outputs.checks) }}
    container:
      image: debian:12
      options: --init --shm-size 1g
      # The runner's conda fetches the programs that Debian lacks.
      volumes:
        - /usr/share/miniconda:/usr/share/miniconda
    steps:
      - name: Install the system's tools
        run: |
          apt-get update -qq && apt-get install -y -qq --no-install-recommends ca-certificates curl git gcc libc6-dev make procps xz-utils
          echo /usr/share/miniconda/condabin >>"$GITHUB_PATH"
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - if: matrix.check == 'audit'
        run: cargo install --locked cargo-deny
      - run: make prove ONLY="$CHECK" TIMES=10
        env:
          CHECK: ${{ matrix.check }}
      - name: Keep the logs and the screenshots of failures
        if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: failures-${{ matrix.check }}
          path: |
            target/prove-logs/
            end2end/test-results/
            fuzz/artifacts/
          if-no-files-found: ignore

  # The same Dockerfile as in `make prove ONLY=docker`, but with Docker itself and the published base images.
  compose:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          persist-credentials: false
      - run: docker compose up --wait
      - run: docker compose logs | grep 'http://127.0.0.1:3000/set-up#code='
      - run: curl --fail --silent --show-error http://127.0.0.1:3000/set-up | grep --only-matching '/pkg/style-'

# This workflow has never run. docs/development/tests.md says what to expect.
name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: sudo env "PATH=$PATH" .ci/run --shard=${{ matrix.shard }}/${{ strategy.job-total }}
      - name: Keep the time of each test file
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: test-times-${{ matrix.shard }}
          path: .work/cpu-seconds.txt
          include-hidden-files: true

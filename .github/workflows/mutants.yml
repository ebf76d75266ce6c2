name: All mutants

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  sweep:
    name: Shard ${{ matrix.shard }}
    # A sweep takes many hours, and a private repository has few free minutes. A run by hand needs no variable.
    if: github.event_name != 'schedule' || vars.LAB_WEEKLY_MUTANTS == 'true'
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: swift:6.3.1-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: Tests/run --all-mutants --shard ${{ matrix.shard }}/${{ strategy.job-total }}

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
      # The grader's sandbox makes namespaces, and the tests need orphaned processes to be reaped.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      # Ubuntu 24.04 restricts the namespaces that the sandbox needs. A privileged container can change the runner's setting.
      - name: Allow unprivileged user namespaces
        run: |
          setting=/proc/sys/kernel/apparmor_restrict_unprivileged_userns
          [ ! -e $setting ] || echo 0 >$setting
      - run: Tests/run --all-mutants --shard ${{ matrix.shard }}/${{ strategy.job-total }}

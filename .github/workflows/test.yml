name: Test

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  build:
    name: Build for ${{ matrix.processor }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { processor: x86-64, runner: ubuntu-24.04 }
          - { processor: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    container: swift:6.3.1-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          path: lab
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD/lab"
      - run: lab/.ci/job build build.tar.gz
      - name: Record week 1's trace digests
        env:
          PROCESSOR: ${{ matrix.processor }}
        run: lab/.build/release/labdev digests week1 --seed 1 >"digests-$PROCESSOR.txt"
      - uses: actions/upload-artifact@v7
        with:
          name: digests-${{ matrix.processor }}
          path: digests-*.txt
      - uses: actions/upload-artifact@v7
        with:
          name: build-${{ matrix.processor }}
          path: build.tar.gz
          compression-level: 0
          retention-days: 1

  test:
    name: Tests on ${{ matrix.processor }}, ${{ matrix.part }}
    needs: build
    strategy:
      fail-fast: false
      matrix:
        processor: [x86-64, arm64]
        part: [basic, system 1/3, system 2/3, system 3/3]
        include:
          - { processor: x86-64, runner: ubuntu-24.04 }
          - { processor: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    container:
      image: swift:6.3.1-bookworm
      # The grader's sandbox makes namespaces, and the tests need orphaned processes to be reaped.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v6
        with:
          path: lab
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD/lab"

      # Without these files, the tests that need them are skipped.
      - name: Check out the outside test files
        if: vars.LAB_SHARED_REPOSITORY != ''
        uses: actions/checkout@v6
        with:
          repository: ${{ vars.LAB_SHARED_REPOSITORY }}
          token: ${{ secrets.LAB_SHARED_TOKEN || github.token }}
          path: shared
          persist-credentials: false

      - uses: actions/download-artifact@v8
        with:
          name: build-${{ matrix.processor }}

      # Ubuntu 24.04 restricts the namespaces that the sandbox needs. A privileged container can change the runner's setting.
      - name: Allow unprivileged user namespaces
        run: |
          setting=/proc/sys/kernel/apparmor_restrict_unprivileged_userns
          [ ! -e $setting ] || echo 0 >$setting

      - name: Run the tests
        run: lab/.ci/job test build.tar.gz results ${{ matrix.part }}

      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: results-${{ matrix.processor }}-${{ strategy.job-index }}
          path: results

  audit:
    name: Some test has run each subcommand
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    container: swift:6.3.1-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          path: lab
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: build-x86-64
      - uses: actions/download-artifact@v8
        with:
          pattern: results-x86-64-*
          path: results
      - run: lab/.ci/job audit build.tar.gz results

  archives:
    name: Archives for ${{ matrix.processor }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { processor: x86-64, runner: ubuntu-24.04 }
          - { processor: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    # An archive needs a C library as new as its builder's. This is Swift's oldest image with glibc 2.34, which lab needs.
    container: swift:6.3.1-rhel-ubi9
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/release build release "$TAG"
        env:
          TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}
      - uses: actions/upload-artifact@v7
        with:
          name: lab-${{ matrix.processor }}
          path: release/lab-${{ matrix.processor }}.tar.gz
      - uses: actions/upload-artifact@v7
        if: github.ref_type == 'tag'
        with:
          name: release-${{ matrix.processor }}
          path: release

  student:
    name: The archive with Swift 6.0 on ${{ matrix.processor }}
    needs: archives
    strategy:
      fail-fast: false
      matrix:
        include:
          - { processor: x86-64, runner: ubuntu-24.04 }
          - { processor: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    container: debian:13
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends swiftlang libc6-dev python3
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: lab-${{ matrix.processor }}
      - run: Tests/Debian/as-student lab-${{ matrix.processor }}.tar.gz Solutions /home/student

  traces:
    name: Both processors give the same traces
    needs: build
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: digests-*
          merge-multiple: true
      - run: diff digests-x86-64.txt digests-arm64.txt

  release:
    name: Publish the release
    if: github.ref_type == 'tag'
    needs: [audit, student, traces]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          path: release
          merge-multiple: true
      - run: .ci/release publish release "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

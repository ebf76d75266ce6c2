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
  test:
    name: Tests on ${{ matrix.processor }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { processor: x86-64, runner: ubuntu-24.04 }
          - { processor: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    container:
      # An archive needs a C library at least as new as its builder's, so build on Debian 12.
      image: swift:6.3.1-bookworm
      # The grader's sandbox makes namespaces, and the tests need orphaned processes to be reaped.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          path: lab
          persist-credentials: false

      # Without these files, the tests that need them are skipped.
      - name: Check out the outside test files
        if: vars.LAB_SHARED_REPOSITORY != ''
        uses: actions/checkout@v4
        with:
          repository: ${{ vars.LAB_SHARED_REPOSITORY }}
          token: ${{ secrets.LAB_SHARED_TOKEN || github.token }}
          path: shared
          persist-credentials: false

      - name: Build the archives, and record week 1's trace digests
        working-directory: lab
        env:
          PROCESSOR: ${{ matrix.processor }}
        run: |
          git config --global --add safe.directory "$PWD"
          Labs/install --no-demo
          mkdir ../archive
          ~/.local/bin/lab package --output ../archive/lab.tar.gz
          if [ "$GITHUB_REF_TYPE" = tag ]; then
            version=$(~/.local/bin/lab --version)
            [ "v${version%% *}" = "$GITHUB_REF_NAME" ] || { echo "The tag does not match lab $version"; exit 1; }
            mkdir ../release
            ~/.local/bin/lab package --output "../release/lab-$PROCESSOR.tar.gz"
            ~/.local/bin/lab package --instructor --output "../release/lab-instructor-$PROCESSOR.tar.gz"
          fi
          ~/.local/bin/lab verify week1 --digests --seed 1 >"../digests-$PROCESSOR.txt"

      - uses: actions/upload-artifact@v4
        with:
          name: lab-${{ matrix.processor }}
          path: archive

      - uses: actions/upload-artifact@v4
        if: github.ref_type == 'tag'
        with:
          name: release-${{ matrix.processor }}
          path: release

      - uses: actions/upload-artifact@v4
        with:
          name: digests-${{ matrix.processor }}
          path: digests-*.txt

      # Ubuntu 24.04 restricts the namespaces that the sandbox needs. A privileged container can change the runner's setting.
      # Without a sandbox its tests would be skipped, so this step also tries one.
      - name: Allow unprivileged user namespaces
        run: |
          setting=/proc/sys/kernel/apparmor_restrict_unprivileged_userns
          [ ! -e $setting ] || echo 0 >$setting
          setpriv --reuid 65534 --regid 65534 --clear-groups bwrap --unshare-all --unshare-user --ro-bind / / true

      - name: Run the tests
        working-directory: lab
        run: .ci/run

  student:
    name: The archive with Swift 6.0 on ${{ matrix.processor }}
    needs: test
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
      - run: apt-get update && apt-get install -y --no-install-recommends swiftlang libc6-dev
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: lab-${{ matrix.processor }}
      - run: Tests/Debian/as-student lab.tar.gz Solutions /home/student

  traces:
    name: Both processors give the same traces
    needs: test
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: digests-*
          merge-multiple: true
      - run: diff digests-x86-64.txt digests-arm64.txt

  release:
    name: Attach the archives to the release
    if: github.ref_type == 'tag'
    needs: [student, traces]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: release-*
          merge-multiple: true
      - name: Create the release unless it exists, and upload the files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          NOTES: The lab-instructor archives contain the solutions. The others are for students.
        run: |
          sha256sum --check ./*.sha256
          gh release view "$GITHUB_REF_NAME" >/dev/null ||
            gh release create "$GITHUB_REF_NAME" --verify-tag --title "lab ${GITHUB_REF_NAME#v}" --notes "$NOTES"
          gh release upload "$GITHUB_REF_NAME" --clobber ./*.tar.gz ./*.sha256

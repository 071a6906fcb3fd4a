name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # .ci/run compares with an earlier commit
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - name: let Chromium create its sandbox, which Ubuntu's AppArmor forbids
        run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
      - name: keep the reports of a failure
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports
          path: |
            **/target/surefire-reports/
            **/target/failsafe-reports/
            **/hs_err_pid*.log
          if-no-files-found: ignore
          retention-days: 14

  parts:
    name: list the deep checks
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # some parts run only if the push or the pull request changes their subject
      - id: list
        env:
          BEFORE: ${{ github.event.pull_request.base.sha || github.event.before }}
        shell: bash # with pipefail
        run: |
          git cat-file -e "$BEFORE^{commit}" || BEFORE= # A forced push has none, so the baseline counts.
          names=$(.ci/deep --list "$BEFORE" | jq -cRn '[inputs]')
          echo "names=$names" >> "$GITHUB_OUTPUT"

  deep:
    name: deep ${{ matrix.part }}
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the part "upgrades" builds the last release
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - uses: mamba-org/setup-micromamba@v2 # some parts install their programs with it
      - name: let Chromium create its sandbox, which Ubuntu's AppArmor forbids
        run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/deep --here ${{ matrix.part }}
      - name: keep the reports of a failure
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.part }}
          path: |
            **/target/**/surefire-reports/
            **/target/failsafe-reports/
            **/hs_err_pid*.log
          if-no-files-found: ignore
          retention-days: 14

  demo:
    name: demo on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-15]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: ./mvnw${{ runner.os == 'Windows' && '.cmd' || '' }} --batch-mode --no-transfer-progress -Pdemo

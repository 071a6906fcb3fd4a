name: nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  verify:
    name: all tests, and the searches at their full size
    runs-on: ubuntu-latest
    timeout-minutes: 200
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # .ci/run builds an earlier commit, and upgrades a cluster from it
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - uses: mamba-org/setup-micromamba@v2 # .ci/kubernetes installs its programs with it
      - run: .ci/run --all

  simulate:
    name: simulate the ${{ matrix.profile }} profile
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        profile: [busy, mixed, storm, leases, sessions, full, identity, empty-mounts, elections, crashes]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: mvn --batch-mode --no-transfer-progress -Psimulate -Dminutes=60 -Dprofile=${{ matrix.profile }}

  mutants:
    name: the required mutants are caught
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: mvn --batch-mode --no-transfer-progress -Pmutants

  upgrade:
    name: a cluster of ${{ matrix.commit }} is upgraded
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        commit: ['3bd5dd14', '022ffe1c'] # .ci/run upgrades from the last release
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the script builds that commit
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: .ci/upgrade-from ${{ matrix.commit }}

  specification:
    name: the specification
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '17'
          cache: maven
      - run: mvn --batch-mode --no-transfer-progress -Pspec verify

name: nightly

# Searches with new seeds or more time. The workflow ci runs the other checks.
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  simulate:
    name: simulate the ${{ matrix.profile }} profile
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        profile: [busy, mixed, storm, leases, sessions, full, identity, empty-mounts, old-data, elections, crashes, minority, service]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: mvn --batch-mode --no-transfer-progress -Psimulate -Dminutes=60 -Dprofile=${{ matrix.profile }}

  mutants:
    name: all mutants, with a minute for each that need not be caught
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
          cache: maven
      - run: mvn --batch-mode --no-transfer-progress -Pmutants

name: release

# A tag such as v0.1.0 uploads that version to Maven Central, where a maintainer checks and publishes
# it. Started by hand, it rehearses with a key of its own and uploads nothing.
# See docs/contribute/contributing.md.
on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 360 # the most that GitHub allows
    environment: release
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # .ci/run builds an earlier commit, and upgrades a cluster from it
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - name: take the signing key
        if: github.event_name == 'push'
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
        run: gpg --batch --import <<< "$SIGNING_KEY"
      - name: make a signing key for the rehearsal
        if: github.event_name != 'push'
        run: gpg --batch --pinentry-mode loopback --passphrase rehearsal --quick-generate-key rehearsal@example.org ed25519 sign 1d
      - uses: mamba-org/setup-micromamba@v2 # .ci/deep installs programs with it
      - name: let Chromium create its sandbox, which Ubuntu's AppArmor forbids
        run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --all
      - name: build, compare, sign and pack
        env:
          MAVEN_GPG_PASSPHRASE: ${{ github.event_name == 'push' && secrets.SIGNING_PASSPHRASE || 'rehearsal' }}
        run: .ci/release
      - uses: actions/upload-artifact@v7
        with:
          name: bundle
          path: target/multipaxos-*.zip
          if-no-files-found: error
      - name: upload to Maven Central
        if: github.event_name == 'push'
        env:
          CENTRAL_TOKEN: ${{ secrets.CENTRAL_TOKEN }}
        # There is no such file if the tag is not the version in pom.xml.
        run: >
          curl --fail --silent --show-error
          --header "Authorization: Bearer $CENTRAL_TOKEN"
          --form "bundle=@target/multipaxos-${GITHUB_REF_NAME#v}.zip"
          "https://central.sonatype.com/api/v1/publisher/upload?publishingType=USER_MANAGED"

version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    open-pull-requests-limit: 5
    groups:
      build-plugins:
        patterns:
          - org.apache.maven.plugins:*
          - org.codehaus.mojo:*
          - com.diffplug.spotless:*
      test-libraries:
        patterns:
          - org.junit:*
          - org.assertj:*
          - org.awaitility:*
          - com.tngtech.archunit:*
          - redis.clients:*
    # Held back on purpose; docs/contribute/dependencies.md says why.
    ignore:
      - dependency-name: com.google.googlejavaformat:google-java-format
        versions: ['>=1.29']
      - dependency-name: com.puppycrawl.tools:checkstyle
        versions: ['>=13']
      - dependency-name: com.google.errorprone:error_prone_core
        versions: ['>=2.43']
      - dependency-name: com.google.protobuf:protobuf-java
        update-types: ['version-update:semver-major']
      - dependency-name: io.github.ascopes:protobuf-maven-plugin
        versions: ['>=4']
      - dependency-name: org.codehaus.mojo:flatten-maven-plugin
        versions: ['>=1.9']
      - dependency-name: org.junit:junit-bom
        versions: ['>=6']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly

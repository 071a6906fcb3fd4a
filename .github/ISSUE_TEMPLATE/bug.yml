name: Something is wrong
description: The library did what it should not, or did not do what it should.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >-
        If a node refuses to start or a replica stopped itself, keep its data directory: it is the
        best evidence there is, and deleting it can cost what was acknowledged.
  - type: dropdown
    id: kind
    attributes:
      label: What kind of wrong
      options:
        - Safety (something acknowledged is missing, replicas differ, a read was stale)
        - Liveness (no leader, no progress, a hang, an operation past its deadline)
        - Crash or a node that stops itself
        - Performance or resource use
        - Documentation
        - Something else
    validations:
      required: true
  - type: textarea
    id: observed
    attributes:
      label: What happened
      description: Error messages in full, as text.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What should have happened
    validations:
      required: true
  - type: textarea
    id: reproduce
    attributes:
      label: How to see it
      description: A test or a scenario file is best; otherwise the steps, and how often it happens.
    validations:
      required: true
  - type: textarea
    id: logs
    attributes:
      label: Logs of every node, from before the trouble on
      description: The lines that say who leads, with time stamps, are the ones that matter most.
      render: text
  - type: textarea
    id: surroundings
    attributes:
      label: Versions and surroundings
      description: Library version and commit (`paxos --version`), `java -version`, operating system, file system, number of members, settings that are not the defaults.
    validations:
      required: true

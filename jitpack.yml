# How JitPack builds a commit; see docs/use/installing.md. Its default JDK and its Maven are too old.
jdk:
  - openjdk17
install:
  - ./mvnw --batch-mode --no-transfer-progress -Pquick install --projects '!paxos-benchmarks,!paxos-examples,!paxos-examples/playground,!paxos-system-tests'

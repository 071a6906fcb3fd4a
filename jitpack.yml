# If the sources are in a public repository github.com/OWNER/REPOSITORY, you can depend on a commit
# without building it. Add the Maven repository https://jitpack.io to your build, and name each module
# with the group com.github.OWNER.REPOSITORY, its usual artifact, and the hash of the commit as its
# version. The command below has been run on Linux, but JitPack itself has not been tried.
#
# JitPack's default JDK and its Maven are too old.
jdk:
  - openjdk25
install:
  - ./mvnw --batch-mode --no-transfer-progress -Pquick install --projects '!:paxos-benchmarks,!:paxos-examples,!:paxos-system-tests'

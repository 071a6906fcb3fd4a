package io.github.multipaxos.commit;

class EmbeddedOutageTest extends OutageScenarios {

  EmbeddedOutageTest() {
    super(LockCluster.Mode.EMBEDDED);
  }
}

package io.github.multipaxos.commit;

class EmbeddedCommitTest extends CommitScenarios {

  EmbeddedCommitTest() {
    super(LockCluster.Mode.EMBEDDED, Databases::start);
  }
}

package io.github.multipaxos.commit;

import org.junit.jupiter.api.Tag;

@Tag("full")
class RemoteCommitTest extends CommitScenarios {

  RemoteCommitTest() {
    super(LockCluster.Mode.REMOTE, Databases::start);
  }
}

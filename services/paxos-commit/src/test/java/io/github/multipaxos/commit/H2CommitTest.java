package io.github.multipaxos.commit;

import org.junit.jupiter.api.Tag;

@Tag("full")
class H2CommitTest extends CommitScenarios {

  H2CommitTest() {
    super(LockCluster.Mode.EMBEDDED, () -> Databases.of(H2::new));
  }
}

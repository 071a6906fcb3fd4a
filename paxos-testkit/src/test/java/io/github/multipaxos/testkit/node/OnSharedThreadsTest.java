package io.github.multipaxos.testkit.node;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Repeats tests of nodes with the members of each {@link Cluster} on shared threads. */
@Tag("full")
class OnSharedThreadsTest {

  @BeforeAll
  static void share() {
    Cluster.sharesThreads = true;
  }

  @AfterAll
  static void stopSharing() {
    Cluster.sharesThreads = false;
  }

  @Nested
  class BackupTests extends BackupTest {}

  @Nested
  class CallbackTests extends CallbackTest {}

  @Nested
  class ClosedLogTests extends ClosedLogTest {}

  @Nested
  class ConcurrencyTests extends ConcurrencyTest {}

  @Nested
  class FailStopTests extends FailStopTest {}

  @Nested
  class FatalErrorTests extends FatalErrorTest {}

  @Nested
  class LeaseClockTests extends LeaseClockTest {}

  @Nested
  class ListenerTests extends ListenerTest {}

  @Nested
  class OverloadTests extends OverloadTest {}

  @Nested
  class ReadBackTests extends ReadBackTest {}

  @Nested
  class ReplicatedTimeTests extends ReplicatedTimeTest {}

  @Nested
  class SlowMachineTests extends SlowMachineTest {}

  @Nested
  class SnapshotTests extends SnapshotTest {}

  @Nested
  class UserCodeTests extends UserCodeTest {}
}

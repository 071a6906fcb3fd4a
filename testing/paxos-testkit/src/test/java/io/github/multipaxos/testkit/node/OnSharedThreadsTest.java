package io.github.multipaxos.testkit.node;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Repeats tests of nodes with the members of each {@link Cluster} on shared threads. */
@Tag("full")
class OnSharedThreadsTest {

  interface Shared extends Form.Repeated {
    @Override
    default Form on(Form usual) {
      return Form.SHARED_THREADS;
    }
  }

  @Nested
  class BackupTests extends BackupTest implements Shared {}

  @Nested
  class CallbackTests extends CallbackTest implements Shared {}

  @Nested
  class ConcurrencyTests extends ConcurrencyTest implements Shared {}

  @Nested
  class FailStopTests extends FailStopTest implements Shared {}

  @Nested
  class FatalErrorTests extends FatalErrorTest implements Shared {}

  @Nested
  class ListenerTests extends ListenerTest implements Shared {}

  @Nested
  class OverloadTests extends OverloadTest implements Shared {}

  @Nested
  class ReadBackTests extends ReadBackTest implements Shared {}

  @Nested
  class SlowMachineTests extends SlowMachineTest implements Shared {}

  @Nested
  class SnapshotTests extends SnapshotTest implements Shared {}

  @Nested
  class UserCodeTests extends UserCodeTest implements Shared {}
}

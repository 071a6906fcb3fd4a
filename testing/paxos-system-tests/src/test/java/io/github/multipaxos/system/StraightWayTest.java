package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts the wrappers that a client's command passes on the thread that applies it. */
class StraightWayTest {

  record State(Table<String, Long> rows) {}

  record Look() implements Command<Rows, List<String>> {
    @Override
    public List<String> applyTo(Rows machine, Moment at) {
      return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
          .walk(
              frames ->
                  frames
                      .map(it -> it.getDeclaringClass().getSimpleName())
                      .dropWhile(it -> !it.equals("OwningStateMachine"))
                      .skip(1)
                      .takeWhile(it -> !it.equals("ReplicatedState"))
                      .distinct()
                      .toList());
    }
  }

  static final class Rows extends TableMachine<State, Look, Object> {}

  @Test
  void aCallOnTablesPassesTheSessionsAndOneTransaction() throws IOException {
    try (var replica = Replica.builder(new Rows()).node(ClusterFixture::alone).start()) {
      replica.whenReady().join();

      assertThat(replica.client().call(new Look()).join())
          .containsExactly("TableRunner", "BoundedCalls", "OwningSessions");
    }
  }
}

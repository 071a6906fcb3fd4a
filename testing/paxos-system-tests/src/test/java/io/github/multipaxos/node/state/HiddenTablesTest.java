package io.github.multipaxos.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.cbor.CborView;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Rule C7: the hidden tables of level 15 must not keep 6a99f207 from coming back. */
class HiddenTablesTest {

  record State(Table<String, Long> seats) {}

  private static final class Desk extends TableMachine<State, String, String> {
    @Override
    public String apply(String command, Moment at) {
      return command;
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      throw new IllegalStateException("parks the call");
    }
  }

  @Test
  void areNotAmongTheNamesOfAStateAndAnExportStillReadsThem() throws IOException {
    Desk desk = new Desk();
    var served = new ServedMachine<>(desk, MachineTypes.of(desk));
    served.onSessionEnd(new SessionId(3, 1), false, new Moment(5, 1000, 1));
    SnapshotContext context = SnapshotContext.ofCapture(/* needsUses= */ false);
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();

    context.around(served::snapshot).writeTo(snapshot);

    Set<String> names = context.parts().get(0);
    assertThat(names.toString()).contains("paxos:migrations").doesNotContain("ended", "newer");
    List<Object> tables = new ArrayList<>();
    CborView.of(names)
        .readRows(
            new ByteArrayInputStream(snapshot.toByteArray()), row -> tables.add(row.get("table")));
    assertThat(tables).containsExactly("paxos:ended");
  }
}

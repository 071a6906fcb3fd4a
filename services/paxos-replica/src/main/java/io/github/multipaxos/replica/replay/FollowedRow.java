package io.github.multipaxos.replica.replay;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.run.ReplayPlan;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.table.store.StoredBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Notes each change of one row during a replay. It is asked after every call that may write. */
final class FollowedRow {

  private final Store<?> store;
  private final Table<?, ?> table;
  private final Object key;
  private final List<Replay.Change> changes = new ArrayList<>();
  private byte @Nullable [] bytes;
  private @Nullable Object value;

  FollowedRow(Store<?> store, ReplayPlan.Row row) {
    this.store = store;
    this.table = row.table().apply(store.state());
    this.key = row.key();
    if (store.nameOf(table).isEmpty()) {
      throw new IllegalArgumentException(
          "follow(…) takes a whole table of the state; pass its accessor, as in State::orders");
    }
    hasChanged(); // A key of another type must fail here, and not as the fault of a command.
  }

  /** Looks at the row, and returns whether it differs from the last time. */
  boolean hasChanged() {
    byte[] before = bytes;
    bytes = store.read(() -> StoredBytes.of(table, key));
    if (Arrays.equals(before, bytes)) {
      return false;
    }
    value = store.read(() -> table.get(key));
    return true;
  }

  void after(String call, Object argument, Moment at) {
    Object before = value;
    if (hasChanged()) {
      changes.add(new Replay.Change(at, call + argument, before, value));
    }
  }

  List<Replay.Change> changes() {
    return changes;
  }
}

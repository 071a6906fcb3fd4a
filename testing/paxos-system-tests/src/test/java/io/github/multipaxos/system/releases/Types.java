package io.github.multipaxos.system.releases;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import java.util.List;

/** The records of a {@link Change}. They can serve as commands, results, events and state. */
public abstract class Types {

  final Codec<Object> codec;
  final CborSnapshots<Object> snapshots;

  @SuppressWarnings("unchecked") // the classes are compiled while the test runs
  protected Types(Class<?> item, Class<?> state) {
    codec = CborCodec.of((Class<Object>) item);
    snapshots = CborSnapshots.of((Class<Object>) state);
  }

  /** Returns the item that comes closest to a value. */
  protected abstract Object item(long id, int amount, Value.Kind kind);

  final Object item(Value value) {
    return item(value.id(), value.amount(), value.kind());
  }

  protected abstract Object emptyState();

  protected abstract List<Object> itemsOf(Object state);

  /** Returns a machine whose class declares these records as its result, as a user's does. */
  protected abstract Ledger<?> machine(Release release);
}

package io.github.multipaxos.replica.outbox;

import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.replica.capacity.Stall;
import io.github.multipaxos.table.store.Store;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Finds the tables of a state that are outboxes, and tells them which slots were compared. */
public final class OutboxTables<S> {

  private final Schema<S> schema;
  private final Store<S> store;
  private final Function<String, Stall.Steps> removals;
  private final AtomicLong confirmedSlot = new AtomicLong();
  private final Set<LongConsumer> hashListeners = new CopyOnWriteArraySet<>();

  /** Takes the times of the applied removals, by the stored names of their tables. */
  public OutboxTables(Schema<S> schema, Store<S> store, Function<String, Stall.Steps> removals) {
    this.removals = removals;
    this.schema = schema;
    this.store = store;
  }

  /** Describes the declared outbox that a function returns. Called by any thread. */
  public Outbox.Source find(Function<? super S, ?> accessor) {
    Object table = accessor.apply(store.state());
    String place = placeOf(table);
    if (!store.isOutbox(table)) {
      throw new IllegalArgumentException(
          place + " is no outbox; call declareOutbox(…) in the constructor of the state machine");
    }
    String name = store.nameOf(table).orElseThrow();
    return new Outbox.Source(
        place, name, () -> removals.apply(name), confirmedSlot::get, hashListeners);
  }

  @SuppressWarnings("ReferenceEquality") // empty components are equal
  private String placeOf(Object table) {
    return schema.parts().stream()
        .filter(it -> it.getter().apply(store.state()) == table)
        .map(Schema.Part::place)
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "an outbox is a whole table of the state; pass its accessor, as in State::mails"));
  }

  /** Returns the names of the declared outboxes that have rows. Called by any thread. */
  public List<String> withRows() {
    return store.outboxesWithRows();
  }

  public void onHashed(long slot) {
    hashListeners.forEach(it -> it.accept(slot));
  }

  public void onConfirmed(long slot) {
    confirmedSlot.accumulateAndGet(slot, Math::max);
  }
}

package io.github.multipaxos.codec.cbor;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The making of one example. Keeps it finite and small, also if types contain each other. */
final class JsonExample {

  private static final int MAX_RECORDS = 40;

  private final Set<JsonShape> open = new HashSet<>();
  private int records;

  /** Returns the example of a record, or null within one of the same type. */
  @Nullable Object of(JsonShape record, Supplier<@Nullable Object> example) {
    if (!open.add(record)) {
      return null;
    }
    records++;
    Object made = example.get();
    open.remove(record);
    return made;
  }

  /** Returns the example of a part that may be left out, or null if it should be. */
  @Nullable Object ofOptional(JsonShape shape) {
    return records < MAX_RECORDS ? shape.example(this) : null;
  }
}

package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.Timers;
import java.util.Map;

/**
 * {@link Timers}, stored as a map from each key to its deadline.
 *
 * @param deadlines the type of that map
 */
record TimersType(StoredType deadlines) implements StoredType {

  @Override
  public Object capture(Object value, ValuePath path) {
    return deadlines.capture(((Timers<?>) value).deadlinesMillis(), path);
  }

  @Override
  public void write(Object captured, CborWriter out) {
    deadlines.write(captured, out);
  }

  @Override
  public Object read(CborReader in) {
    return of((Map<?, ?>) deadlines.read(in));
  }

  @Override
  public Object readBack(Object captured, ValuePath path) {
    return of((Map<?, ?>) deadlines.readBack(captured, path));
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // the compiler has checked that keys are comparable
  static Timers<?> of(Map<?, ?> deadlinesMillis) {
    Timers timers = new Timers();
    ((Map<Comparable, Long>) deadlinesMillis).forEach(timers::schedule);
    return timers;
  }

  @Override
  public Object empty() {
    return new Timers<>();
  }

  @Override
  public String form() {
    return deadlines.form();
  }

  @Override
  public String describe(TypeNames names) {
    return deadlines.describe(names);
  }

  @Override
  public boolean visitParts(Object value, Parts parts) {
    return parts.visit(null, deadlines, ((Timers<?>) value).deadlinesMillis());
  }

  @Override
  public JsonShape json(JsonShapes shapes) {
    return new JsonConverted(
        "Timers",
        shapes.of(deadlines),
        (timers, path) -> ((Timers<?>) timers).deadlinesMillis(),
        (map, path) -> of((Map<?, ?>) map));
  }
}

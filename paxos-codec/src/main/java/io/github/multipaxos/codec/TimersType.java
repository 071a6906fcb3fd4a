package io.github.multipaxos.codec;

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
  @SuppressWarnings({"unchecked", "rawtypes"}) // the compiler has checked that keys are comparable
  public Object read(CborReader in) {
    Timers timers = new Timers();
    ((Map<Comparable, Long>) deadlines.read(in)).forEach(timers::schedule);
    return timers;
  }

  @Override
  public Object empty() {
    return new Timers<>();
  }

  @Override
  public String describe(TypeNames names) {
    return deadlines.describe(names);
  }
}

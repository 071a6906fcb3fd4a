package io.github.multipaxos.register;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The state machine of a register: the decided values by key. The first claim of a key wins, and
 * values are never changed or removed. Every replica that has a value for a key therefore has the
 * same value, however far it lags behind.
 *
 * <p>Because values are final, {@link #decided} may be called on any thread. If this replica has no
 * value for a key, another replica may have one, so only a linearizable read shows whether the key
 * is decided.
 */
final class RegisterMachine implements StateMachine<Claim, Bytes> {

  private volatile NavigableMap<String, Bytes> values = new ConcurrentSkipListMap<>();

  /**
   * Stores the claimed value if the key has no value yet. Always returns the key's decided value.
   */
  @Override
  public Bytes apply(Claim claim, Moment at) {
    Bytes earlier = values.putIfAbsent(claim.key(), claim.value());
    return earlier == null ? claim.value() : earlier;
  }

  /** Returns the value of a key, if this replica knows that it is decided. */
  Optional<Bytes> decided(String key) {
    return Optional.ofNullable(values.get(key));
  }

  /**
   * Captures the state on the apply thread. The snapshot references the values without copying
   * them, because they are immutable.
   */
  @Override
  public Snapshot snapshot() {
    Map<String, Bytes> now = new TreeMap<>(values);
    return out -> RegisterSnapshot.write(now, out);
  }

  /**
   * Replaces the whole state with that of a snapshot. If this method throws an exception, the state
   * is unchanged.
   */
  @Override
  public void restore(InputStream in) throws IOException {
    values = new ConcurrentSkipListMap<>(RegisterSnapshot.read(in));
  }
}

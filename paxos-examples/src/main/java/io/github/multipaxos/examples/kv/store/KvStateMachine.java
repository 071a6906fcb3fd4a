package io.github.multipaxos.examples.kv.store;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * The replicated state machine of the key-value store. Before each command it removes the keys that
 * have expired by the replicated clock.
 *
 * <p>Methods are called by the apply thread only, unless their documentation says otherwise.
 */
public final class KvStateMachine implements StateMachine<KvCommand, Reply> {

  private final KeySpace keys = new KeySpace();

  /** Written by the apply thread after each command, read by any thread. */
  private volatile long earliestExpiryMillis = Entry.NEVER;

  /** Written by the apply thread before each command, read by any thread. */
  private volatile long timeMillis;

  @Override
  public Reply apply(KvCommand command, Moment at) {
    if (timeMillis != at.timeMillis()) {
      timeMillis = at.timeMillis();
    }
    keys.expire(at.timeMillis());
    Reply reply = command.applyTo(keys, at.timeMillis());
    if (earliestExpiryMillis != keys.earliestExpiryMillis()) {
      earliestExpiryMillis = keys.earliestExpiryMillis();
    }
    return reply;
  }

  @Override
  public long digest() {
    return keys.sum();
  }

  @Override
  public Snapshot snapshot() {
    return keys.capture();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    keys.restore(in);
    earliestExpiryMillis = keys.earliestExpiryMillis();
  }

  /** Executes queries on the current state. Returns an array with one reply per query. */
  public Reply answer(List<Query> queries, Moment at) {
    return new Reply.Array(
        queries.stream().map(query -> query.applyTo(keys, at.timeMillis())).toList());
  }

  /** Summarizes the current state. */
  public StateSummary summary(Moment at) {
    return new StateSummary(at.slot(), keys.digest(), keys.size(), keys.expiringSize());
  }

  /** Returns the replicated time of the last command applied. Thread-safe. */
  public long timeMillis() {
    return timeMillis;
  }

  /** Returns the replicated time at which the next key expires. Thread-safe. */
  public long earliestExpiryMillis() {
    return earliestExpiryMillis;
  }

  /**
   * A summary of the state. Two replicas with the same slot have equal summaries.
   *
   * @param slot the last slot applied
   * @param digest a digest of all keys, values and expiries
   * @param keys the number of keys
   * @param expiringKeys the number of keys with an expiry
   */
  public record StateSummary(long slot, String digest, int keys, int expiringKeys) {}
}

package io.github.multipaxos.client;

import io.github.multipaxos.Consistency;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The options of one call of a {@link PaxosClient}. Immutable.
 *
 * <pre>{@code
 * client.call(transfer, CallOptions.defaults().withKey(key, Duration.ofDays(1)));
 * }</pre>
 */
public final class CallOptions {

  private static final CallOptions DEFAULTS =
      new CallOptions(null, Duration.ZERO, null, Consistency.LINEARIZABLE);

  private final @Nullable String key;
  private final Duration retention;
  private final @Nullable Duration timeout;
  private final Consistency consistency;

  private CallOptions(
      @Nullable String key,
      Duration retention,
      @Nullable Duration timeout,
      Consistency consistency) {
    this.key = key;
    this.retention = retention;
    this.timeout = timeout;
    this.consistency = consistency;
  }

  /** Returns the options of a linearizable call without a key, which has the client's timeout. */
  public static CallOptions defaults() {
    return DEFAULTS;
  }

  /**
   * Returns a copy with which a command is applied once for an idempotency key, whichever process
   * sends it. A repeat gets the first result, refusal or {@code APPLY_FAILED}, so it is safe after
   * an unknown outcome. Another command with the same key does not run, and has an unknown outcome
   * with the code {@code KEY_USED}. The first one may have been the same operation, so do not send
   * it with a new key. A refusal {@linkplain RefusedException#withRetryAfter with a pause} is not
   * stored, so a repeat runs the command again.
   *
   * <p>A command that was rejected, or was refused by a validator or an authorizer, stores nothing,
   * so its repeat is a normal run.
   *
   * <p>A result can be lost, although its command still never runs twice. The repeat then fails
   * with {@code RESULT_LOST}. That happens if the result is larger than {@code
   * SessionLimits.maxResultBytes}, if a later release cannot read it, and after an erasure. An
   * erased refusal keeps its code.
   *
   * <p>A component that a release adds to a command causes no {@code KEY_USED} while it is empty or
   * has its default. To find the first command of a key, run {@code paxos log dump DIRECTORY
   * --contains KEY}.
   *
   * <p>Keys count towards the size of the tables, with about 55 bytes each plus the result. Use a
   * few fixed retentions, because a key that expires alone in its second takes three times as much.
   *
   * <p>The status shows the keys as the tables {@code paxos:used}, {@code paxos:expiring} and
   * {@code paxos:outcomes}. A full cluster still answers repeats, but takes a new key only for a
   * command that shrinks your own tables or is urgent.
   *
   * <p>Validators, authorizers and the state machine see only the command. The log has the key
   * itself, and the state has only hashes of the key and the command.
   *
   * @param key 1 to 255 characters. All clients of a group share the keys, so let it begin with the
   *     tenant, and make the rest random
   * @param retention for how long after its first use the cluster knows the key; at most 30 days
   */
  public CallOptions withKey(String key, Duration retention) {
    Objects.requireNonNull(key, "withKey(…) needs an idempotency key, which is null");
    Objects.requireNonNull(retention, "withKey(…) needs a retention, which is null");
    return new CallOptions(key, retention, timeout, consistency);
  }

  /**
   * Returns a copy with which the client tries for this long, in place of {@link
   * ClientOptions#timeout}.
   */
  public CallOptions withTimeout(Duration timeout) {
    Objects.requireNonNull(timeout, "withTimeout(…) needs a timeout, which is null");
    return new CallOptions(key, retention, timeout, consistency);
  }

  /**
   * Returns a copy that says how up to date the answer of a query must be. A command is always
   * linearizable.
   */
  public CallOptions withConsistency(Consistency level) {
    Objects.requireNonNull(level, "withConsistency(…) needs a level, which is null");
    return new CallOptions(key, retention, timeout, level);
  }

  /** Returns the idempotency key, if there is one. */
  public Optional<String> key() {
    return Optional.ofNullable(key);
  }

  /** Returns for how long the cluster knows the key; zero without a key. */
  public Duration retention() {
    return retention;
  }

  /** Returns the timeout; empty for that of the client. */
  public Optional<Duration> timeout() {
    return Optional.ofNullable(timeout);
  }

  /** Returns the consistency of a query. */
  public Consistency consistency() {
    return consistency;
  }
}

package io.github.multipaxos.client;

import io.github.multipaxos.task.Daemons;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;

/** The options of a {@link PaxosClient}. Immutable. */
public final class ClientOptions {

  private static final Duration MIN_TTL = Duration.ofSeconds(1);
  private static final Duration MAX = Duration.ofDays(365);

  private final Duration ttl;
  private final Duration grace;
  private final Duration timeout;
  private final Executor executor;

  private ClientOptions(Duration ttl, Duration grace, Duration timeout, Executor executor) {
    this.ttl = within("ttl", ttl, MIN_TTL);
    this.grace = within("grace", grace, MIN_TTL);
    this.timeout = within("timeout", timeout, Duration.ofMillis(1));
    this.executor = Objects.requireNonNull(executor, "executor");
  }

  private static Duration within(String name, Duration value, Duration least) {
    if (value.compareTo(least) < 0 || value.compareTo(MAX) > 0) {
      throw new IllegalArgumentException(
          name
              + " must be between "
              + least.toMillis()
              + " ms and 365 days, was "
              + (value.compareTo(MAX) > 0 ? value.toDays() + " days" : value.toMillis() + " ms"));
    }
    return value;
  }

  /** Returns a time to live of 10 s, a grace period of 45 s and a timeout of 5 s. */
  public static ClientOptions defaults() {
    return new ClientOptions(
        Duration.ofSeconds(10), Duration.ofSeconds(45), Duration.ofSeconds(5), Daemons.POOL);
  }

  /**
   * Returns a copy in which the settings {@code client.ttl}, {@code client.grace} and {@code
   * client.timeout} replace the present ones.
   *
   * @throws IllegalArgumentException if a value is invalid
   */
  public ClientOptions with(Settings settings) {
    return new ClientOptions(
        settings.get("client.ttl", it -> withTtl(Values.duration(it)).ttl).orElse(ttl),
        settings.get("client.grace", it -> withGrace(Values.duration(it)).grace).orElse(grace),
        settings
            .get("client.timeout", it -> withTimeout(Values.duration(it)).timeout)
            .orElse(timeout),
        executor);
  }

  /**
   * Returns the time to live of the session: how long a dead client keeps what it owns. The client
   * renews it after a third of that, and is in jeopardy half a second before 99 % of it have
   * passed. The cluster may grant less; its default limit is an hour.
   */
  public Duration ttl() {
    return ttl;
  }

  /** Returns a copy with another {@link #ttl}, of at least a second. */
  public ClientOptions withTtl(Duration ttl) {
    return new ClientOptions(ttl, grace, timeout, executor);
  }

  /** Returns how long the client tries to open a session, or to revive one in jeopardy. */
  public Duration grace() {
    return grace;
  }

  /** Returns a copy with another {@link #grace}, of at least a second. */
  public ClientOptions withGrace(Duration grace) {
    return new ClientOptions(ttl, grace, timeout, executor);
  }

  /** Returns the timeout of operations that are not given one. */
  public Duration timeout() {
    return timeout;
  }

  /** Returns a copy with another {@link #timeout}. */
  public ClientOptions withTimeout(Duration timeout) {
    return new ClientOptions(ttl, grace, timeout, executor);
  }

  /**
   * Returns what completes futures and calls listeners; by default a pool of daemon threads, whose
   * tasks have the context class loader of the thread that started the client. The pool runs
   * callbacks one after the other, and takes further threads when one blocks for some milliseconds.
   * Beyond 512 it adds one only if all are stuck, or wait for a {@code CompletableFuture}.
   * Warnings, such as the status of a session, do not wait for it: they come on threads of the
   * client.
   */
  public Executor executor() {
    return executor;
  }

  /** Returns a copy with another {@link #executor}. The client does not shut it down. */
  public ClientOptions withExecutor(Executor executor) {
    return new ClientOptions(ttl, grace, timeout, executor);
  }
}

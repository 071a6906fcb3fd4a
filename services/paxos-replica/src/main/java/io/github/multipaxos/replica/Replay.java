package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.types.ValueText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What {@link TestCluster#from} has found in a backup or a data directory. {@link #toString} is a
 * report for people, which may quote a command.
 *
 * @param <S> the type of the state
 */
public final class Replay<S> {

  /**
   * How a replay compares with the last hash on which a majority of the cluster has agreed. If the
   * release computes another digest, the replay is compared with the newest snapshot instead,
   * provided that it has begun before that snapshot.
   */
  public enum Hash {
    /** The replay has reached the state that the cluster had. */
    MATCHES,
    /** The replay has reached another state, or commands have returned other results. */
    DIFFERS,
    /** Nothing is known, for a reason that the report names. */
    NOT_COMPARED
  }

  /** A call of the application that has thrown something else than a refusal. */
  public static final class Failure {

    private final Moment at;
    private final String call;
    private final @Nullable Object command;
    private final Throwable exception;

    /** Is called by the library. */
    public Failure(Moment at, String call, @Nullable Object command, Throwable exception) {
      this.at = at;
      this.call = call;
      this.command = command;
      this.exception = exception;
    }

    /** Returns the slot, as {@code paxos log dump} shows it. */
    public long slot() {
      return at.slot();
    }

    /** Returns the replicated time of the slot. */
    public Instant time() {
      return Instant.ofEpochMilli(at.timeMillis());
    }

    /**
     * Returns the command; empty if it could not be decoded, or if the call was another one, such
     * as that of a timer.
     */
    public Optional<Object> command() {
      return Optional.ofNullable(command);
    }

    /** Returns what the application has thrown. */
    public Throwable exception() {
      return exception;
    }

    @Override
    public String toString() {
      return "at slot %d, %s, %s has thrown %s"
          .formatted(
              slot(),
              time(),
              command == null ? call : ValueText.quote(command),
              ValueText.quote(exception));
    }
  }

  /** What one call has done to the row that a replay {@linkplain ReplayOptions#follow follows}. */
  public static final class Change {
    private final Moment at;
    private final String cause;
    private final @Nullable Object before;
    private final @Nullable Object after;

    /** Is called by the library. */
    public Change(Moment at, String cause, @Nullable Object before, @Nullable Object after) {
      this.at = at;
      this.cause = ValueText.quote(cause);
      this.before = before;
      this.after = after;
    }

    /** Returns the slot, as {@code paxos log dump} shows it. */
    public long slot() {
      return at.slot();
    }

    /** Describes the command, the timer or the end of a session that has made the change. */
    public String cause() {
      return cause;
    }

    /** Returns the earlier value; empty if the call has added the row. */
    public Optional<Object> before() {
      return Optional.ofNullable(before);
    }

    /** Returns the new value; empty if the call has removed the row. */
    public Optional<Object> after() {
      return Optional.ofNullable(after);
    }

    @Override
    public String toString() {
      return "at slot %d, %s, by %s: %s -> %s"
          .formatted(
              slot(),
              Instant.ofEpochMilli(at.timeMillis()),
              cause,
              ValueText.quote(before().orElse("no row")),
              ValueText.quote(after().orElse("no row")));
    }
  }

  private final Moment end;
  private final long commands;
  private final @Nullable Failure firstFailure;
  private final Hash hash;
  private final @Nullable S state;
  private final String report;
  private final List<Change> changes;

  /** Is called by the library. */
  public Replay(
      Moment end,
      long commands,
      @Nullable Failure firstFailure,
      Hash hash,
      @Nullable S state,
      String report,
      List<Change> changes) {
    this.changes = List.copyOf(changes);
    this.end = end;
    this.commands = commands;
    this.firstFailure = firstFailure;
    this.hash = hash;
    this.state = state;
    this.report = report;
  }

  /** Returns the last slot that was restored or replayed. */
  public long slot() {
    return end.slot();
  }

  /** Returns the replicated time at the end of the replay, from which the cluster continues. */
  public Instant time() {
    return Instant.ofEpochMilli(end.timeMillis());
  }

  /** Returns the command version of the data, with which the cluster continues. */
  public int commandVersion() {
    return end.commandVersion();
  }

  /** Returns how many commands were replayed, including those that were refused or have thrown. */
  public long commands() {
    return commands;
  }

  /**
   * Returns the first call that has thrown. A {@link TableMachine} has undone it and gone on, which
   * it may also have done in production.
   */
  public Optional<Failure> firstFailure() {
    return Optional.ofNullable(firstFailure);
  }

  /**
   * Returns the changes of the {@linkplain ReplayOptions#follow followed} row, in their order. They
   * begin where the log does, and leave out the calls that were undone.
   */
  public List<Change> changes() {
    return changes;
  }

  /** Returns how the replay compares with the last agreed hash. */
  public Hash hash() {
    return hash;
  }

  /**
   * Returns a copy of the state after {@link #slot}, which later commands and timers do not change.
   *
   * @throws IllegalStateException if the data could not be read, or a command has stopped the
   *     replay
   */
  public S state() {
    if (state == null) {
      throw new IllegalStateException(
          "the replay has failed and left no state; use ReplayOptions.stopBefore(…)");
    }
    return state;
  }

  @Override
  public String toString() {
    return report;
  }
}

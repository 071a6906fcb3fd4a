package io.github.multipaxos.session;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.retry.StoredResults;
import io.github.multipaxos.session.SessionCommand.Close;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionCommand.KeepAlive;
import io.github.multipaxos.session.SessionCommand.Open;
import io.github.multipaxos.session.SessionCommand.Plain;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import io.github.multipaxos.wrapper.AnswerSchema;
import io.github.multipaxos.wrapper.BoundedCodec;
import io.github.multipaxos.wrapper.CodecNames;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the state machine of an application and applies each command of a session exactly once, no
 * matter how often and on which nodes it is proposed. A retry returns the original result.
 *
 * <pre>{@code
 * var machine = new SessionMachine<>(new Accounts(), Balance.CODEC, SessionLimits.defaults());
 * var node = PaxosNode.builder(machine, SessionCommand.codec(Transfer.CODEC))…start();
 * }</pre>
 *
 * <p>The sessions and their results are part of the replicated state: they change only when
 * commands are applied, are included in every snapshot, and stay within {@link SessionLimits}.
 * Session expiry is measured with the {@linkplain Moment#timeMillis() replicated clock}. After a
 * session has expired, its commands are rejected, because duplicates can no longer be detected.
 *
 * @param <C> the application's command type
 * @param <R> the application's result type, which a {@link Codec} serializes
 */
public final class SessionMachine<C, R> extends Wrapper.Described
    implements StateMachine<SessionCommand<C>, SessionReply<R>> {

  private final StateMachine<C, R> machine;
  private final Codec<R> resultCodec;
  private final int resultNames;
  private final transient AnswerSchema answers;
  private final SessionLimits limits;
  private final transient RareWarning codecWarning = new RareWarning(SessionMachine.class);
  private SessionTable table;

  /**
   * Creates a state machine with no open sessions.
   *
   * @param machine the application's state machine
   * @param resultCodec serializes results, which are stored for retries. A decoded result must
   *     equal the original. The sessions use its {@link Codec#withNulls}. If it fails, the command
   *     stays applied, its client gets an error, and a retry gets {@link
   *     SessionReply.ResultDropped}
   * @param limits the limits for sessions; the same on every node
   */
  public SessionMachine(StateMachine<C, R> machine, Codec<R> resultCodec, SessionLimits limits) {
    this.machine = machine;
    this.resultCodec = resultCodec.withNulls();
    Set<String> names = resultCodec.names();
    this.resultNames = CodecNames.versionOf(names);
    this.answers =
        resultCodec instanceof AnswerSchema.Owner owner
            ? owner.answers()
            : AnswerSchema.of(names, Collections.emptySet());
    this.limits = limits;
    this.table = new SessionTable(limits);
  }

  @Override
  public SessionReply<R> apply(SessionCommand<C> command, Moment at) {
    table.expire(at.timeMillis());
    if (command instanceof Plain<C> plain) {
      return new SessionReply.Applied<>(machine.apply(plain.command(), at));
    }
    SessionReply<R> reply = answer(command, false, at, at.timeMillis());
    return reply != null
        ? reply
        : keep((Exec<C>) command, machine.apply(((Exec<C>) command).command(), at));
  }

  AnswerSchema answers() {
    return answers;
  }

  /** Ends the sessions that have expired at this time of their clock, and returns them. */
  List<SessionId> expire(long nowMillis) {
    return table.expire(nowMillis);
  }

  /** Drops the oldest results until the others have at most this size. */
  void evictResultsTo(long maxBytes) {
    table.evictResultsTo(maxBytes);
  }

  /** Returns whether the session of a command is open, and has not had that command yet. */
  boolean isNew(Exec<?> exec) {
    SessionState session = table.find(exec.session());
    return session != null
        && exec.sequence() > session.acknowledgedThrough()
        && session.results().indexOf(exec.sequence()) < 0
        && !session.hasForgotten(exec.sequence());
  }

  /** Returns when the next session expires, by their clock; {@link Long#MAX_VALUE} if none does. */
  long nextExpiryMillis() {
    return table.nextExpiryMillis();
  }

  /**
   * Answers a request of a session, after {@link #expire}. Returns null for a command that has yet
   * to be applied, whose result must go to {@link #keep}.
   *
   * @param nowMillis the clock by which sessions expire
   */
  @Nullable SessionReply<R> answer(
      SessionCommand<C> command, boolean isWide, Moment at, long nowMillis) {
    if (command instanceof Open<C> open) {
      return open(open, at, nowMillis);
    } else if (command instanceof Exec<C> exec) {
      return admit(exec, isWide, nowMillis);
    } else if (command instanceof KeepAlive<C> keepAlive) {
      return keepAlive(keepAlive, nowMillis);
    }
    return close((Close<C>) command);
  }

  private SessionReply<R> open(Open<C> open, Moment at, long nowMillis) {
    SessionState opened = table.open(at.slot(), nowMillis, open.ttlMillis());
    return opened == null
        ? refused(RejectionCause.TOO_MANY_SESSIONS)
        : new SessionReply.Opened<>(opened.id(), opened.ttlMillis(), limits.maxInFlightCommands());
  }

  private @Nullable SessionReply<R> admit(Exec<C> exec, boolean isWide, long nowMillis) {
    SessionState session = table.find(exec.session());
    if (session == null) {
      return refused(RejectionCause.EXPIRED);
    }
    table.renew(session, nowMillis);
    table.acknowledge(session, exec.acknowledgedThrough());
    long sequence = exec.sequence();
    if (sequence <= session.acknowledgedThrough()) {
      return refused(RejectionCause.ALREADY_ACKNOWLEDGED);
    }
    int earlier = session.results().indexOf(sequence);
    if (earlier >= 0 || session.hasForgotten(sequence)) {
      StoredResults.current().setRepeated(true);
      return repeated(earlier >= 0 ? session.results().bytes(earlier) : null);
    }
    int window = isWide ? limits.maxWideCommands() : limits.maxInFlightCommands();
    if (sequence - session.acknowledgedThrough() > window) {
      return refused(RejectionCause.TOO_MANY_IN_FLIGHT);
    }
    return null;
  }

  /** Stores the result of a command for its retries, and returns its reply. */
  SessionReply<R> keep(Exec<C> exec, R result) {
    SessionState session = Objects.requireNonNull(table.find(exec.session()));
    long sequence = exec.sequence();
    SessionReply<R> reply = new SessionReply.Applied<>(result);
    int budget = Math.max(BoundedCodec.ANSWER_BYTES, limits.maxResultBytes());
    boolean isOversized = false;
    byte[] encoded = null;
    try {
      encoded = BoundedCodec.tryEncode(resultCodec, result, budget);
      isOversized = encoded == null;
      LostResults.markSize(reply, encoded == null ? budget : encoded.length);
    } catch (Throwable e) { // the command has taken effect, and would fail alike on every replica
      lose(reply, "its result cannot be encoded", e);
    }
    if (isOversized) {
      table.putOversized(session, sequence);
    } else {
      table.putResult(session, sequence, encoded);
    }
    return reply;
  }

  private SessionReply<R> repeated(byte @Nullable [] bytes) {
    try {
      return bytes == null
          ? new SessionReply.ResultDropped<>()
          : new SessionReply.Applied<>(
              BoundedCodec.decodeStored(resultCodec, Bytes.wrap(bytes).buffer()));
    } catch (OutOfMemoryError e) {
      throw e; // the other replicas can answer, and this one would differ from them
    } catch (Throwable e) {
      SessionReply<R> dropped = new SessionReply.ResultDropped<>();
      lose(dropped, "its stored result cannot be decoded", e);
      return dropped;
    }
  }

  private void lose(SessionReply<R> reply, String what, Throwable cause) {
    String problem = what + "; correct the result or the codec of results";
    LostResults.mark(reply, problem + " (" + cause + ")");
    codecWarning.log("a command was applied, but " + problem, cause);
  }

  private SessionReply<R> keepAlive(KeepAlive<C> keepAlive, long nowMillis) {
    SessionState session = table.find(keepAlive.session());
    if (session == null) {
      return refused(RejectionCause.EXPIRED);
    }
    table.renew(session, nowMillis);
    return new SessionReply.KeptAlive<>();
  }

  private SessionReply<R> close(Close<C> close) {
    SessionState session = table.find(close.session());
    if (session == null) {
      return refused(RejectionCause.EXPIRED);
    }
    table.close(session);
    return new SessionReply.Closed<>();
  }

  private SessionReply<R> refused(RejectionCause reason) {
    return new SessionReply.Rejected<>(reason);
  }

  @Override
  public Snapshot snapshot() {
    SessionSnapshot sessions = SessionSnapshot.of(table, limits);
    Snapshot inner = machine.snapshot();
    return out -> {
      sessions.writeTo(new DataOutputStream(out));
      inner.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    table = new SessionTable(limits); // so that the heap need not hold two
    table = SessionSnapshot.read(new DataInputStream(in), limits);
    machine.restore(in);
  }

  /**
   * Returns the number of sessions. Call it only in a query or on the thread that applies commands.
   */
  public int sessions() {
    return table.size();
  }

  /**
   * Returns the total size of the stored results in bytes. Call it only in a query or on the thread
   * that applies commands.
   */
  public long cachedResultBytes() {
    return table.cachedResultBytes();
  }

  @Override
  public StateMachine<?, ?> innermost() {
    return machine.innermost();
  }

  /**
   * {@inheritDoc}
   *
   * <p>The digest combines the application's digest, the number of sessions and the number of
   * results ever cached; {@link #tableDigest} also covers the content of each session. If the
   * application's state machine returns {@link #NO_DIGEST}, so does this method. Passing {@code
   * NO_DIGEST} through lets the application add a digest in a rolling upgrade: replicas that have
   * no digest yet are not reported as diverged.
   */
  @Override
  public long digest() {
    return digestAround(machine.digest());
  }

  long digestAround(long own) {
    return own == NO_DIGEST
        ? NO_DIGEST
        : new HashMixer().add(own).add(table.countersDigest()).value();
  }

  /**
   * Returns the application's version, plus a hash of the {@linkplain Codec#names names} of the
   * results, if their codec has any. A new component changes the hash of a result even while it is
   * empty, so replicas with different result types must not be compared.
   */
  @Override
  public int digestVersion() {
    return machine.digestVersion() + resultNames;
  }

  @Override
  public int digestOnlyVersion() {
    return machine.digestOnlyVersion();
  }

  @Override
  public int newestCommandVersion() {
    return machine.newestCommandVersion();
  }

  /**
   * Returns a hash of all sessions and their results: equal on replicas with equal sessions, and
   * most likely different otherwise. It reads every session, so it is meant for tests and
   * diagnosis. Call it only in a query or on the thread that applies commands.
   */
  public long tableDigest() {
    return table.digest();
  }

  @Override
  protected void clearSessions() {
    table = new SessionTable(limits);
  }

  @Override
  protected Wrapper describe() {
    return new Wrapper("sessions", machine, this::digestAround, answers);
  }
}

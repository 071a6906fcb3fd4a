package io.github.multipaxos.session;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;
import io.github.multipaxos.retry.LostResults;
import io.github.multipaxos.wrapper.Commands;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.Rerun;
import io.github.multipaxos.wrapper.TimerTurn;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an {@link OwningStateMachine}: applies each command of a session exactly once, as {@link
 * SessionMachine} does, and tells the state machine whose command it is and when a session ends. It
 * cannot replace a {@code SessionMachine}, whose commands and snapshots differ.
 *
 * <pre>{@code
 * var sessions = new OwningSessions<>(new Seats(), Reply.CODEC, SessionLimits.defaults());
 * var node = PaxosNode.builder(sessions, SessionRequest.codec(Command.CODEC))
 *     .wakeUp(sessions::nextDeadlineMillis, SessionRequest.tick())…start();
 * }</pre>
 *
 * <p>These sessions expire by a <em>session clock</em>, which follows the replicated clock by at
 * most {@value #MAX_STEP_MILLIS} ms per slot. An outage of the cluster or a step of the wall clocks
 * therefore costs a session half a second, however long it is; an election gives it no time.
 *
 * <p>While any session is open, an idle cluster writes four slots a second to keep the session
 * clock running.
 *
 * @param <C> the application's command type
 * @param <R> the application's result type, which a {@link Codec} serializes
 */
public final class OwningSessions<C, R> extends Wrapper.Described
    implements StateMachine<SessionRequest<C>, SessionResponse<R>> {

  /** The most by which the session clock advances in one slot, in milliseconds. */
  public static final long MAX_STEP_MILLIS = 500;

  /** Half of the step, so that a late tick does not slow the session clock. */
  private static final long TICK_MILLIS = MAX_STEP_MILLIS / 2;

  /** "OWN1", which no snapshot of a {@link SessionMachine} begins with. */
  private static final int FORMAT = 0x4f574e31;

  /** "OWN2" has the same layout, and says that commands fire no timers of tables at present. */
  private static final int HELD_BACK_FORMAT = 0x4f574e32;

  private final OwningStateMachine<C, R> machine;
  private final SessionMachine<C, R> sessions;
  private final TreeMap<SessionId, Long> keys = new TreeMap<>();
  private final transient Commands<C, SessionId, R> commands;
  private final transient TimerTurn.@Nullable Taker timers;
  private long sessionMillis;
  private long replicatedMillis;

  // These say where a request continues that a Rerun has interrupted.
  private final transient Queue<SessionId> expired = new ArrayDeque<>();
  private transient boolean isPastTimers;
  private transient boolean isClosing;

  /**
   * Creates a state machine with no open sessions.
   *
   * @param results serializes results, which are stored for retries
   * @param limits the limits for sessions; the same on every node
   */
  public OwningSessions(OwningStateMachine<C, R> machine, Codec<R> results, SessionLimits limits) {
    this.machine = machine;
    MachineParts.Tables tables = MachineParts.of(machine).tables();
    this.timers = tables == null ? null : tables.timers();
    this.sessions = new SessionMachine<>(machine, results, limits);
    this.commands = commandsOf(machine);
  }

  @Override
  public SessionResponse<R> apply(SessionRequest<C> request, Moment at) {
    if (!isPastTimers) {
      if (timers != null) {
        timers.onRequest(request.turn());
      }
      advance(at);
    }
    isPastTimers = false;
    try {
      while (!expired.isEmpty()) {
        end(expired.element(), true, at);
        expired.remove();
      }
      SessionCommand<C> command = request.commandOrNull();
      SessionReply<R> reply =
          command == null ? new SessionReply.KeptAlive<>() : apply(request, command, at);
      SessionResponse<R> response = new SessionResponse<>(at.slot(), reply);
      LostResults.markSize(response, LostResults.largeBytesOf(reply));
      return response;
    } catch (Rerun e) {
      isPastTimers = true;
      throw e;
    } catch (RuntimeException | Error e) {
      expired.clear();
      throw e;
    }
  }

  private void advance(Moment at) {
    sessionMillis += Math.max(0, Math.min(at.timeMillis() - replicatedMillis, MAX_STEP_MILLIS));
    replicatedMillis = at.timeMillis();
    try {
      machine.onTime(at);
    } catch (RuntimeException | Error e) {
      throw UpkeepFailure.in("onTime()", e);
    }
    if (sessionMillis >= sessions.nextExpiryMillis()) {
      expired.addAll(sessions.expire(sessionMillis));
    }
  }

  private SessionReply<R> apply(SessionRequest<C> request, SessionCommand<C> command, Moment at) {
    long key = request.key();
    SessionId session = sessionOf(command);
    if (session != null && isClosing) {
      close(session, at);
      return new SessionReply.Closed<>();
    }
    if (session != null
        && (!Long.valueOf(key).equals(keys.get(session))
            || !(command instanceof SessionCommand.Close || mayRenew(session, at)))) {
      return new SessionReply.Rejected<>(SessionReply.RejectionCause.EXPIRED);
    }
    SessionReply<R> reply =
        command instanceof SessionCommand.Plain<C> plain
            ? new SessionReply.Applied<>(commands.run(plain.command(), null, at))
            : sessions.answer(command, request.isWide(), at, sessionMillis);
    if (reply == null) {
      var exec = (SessionCommand.Exec<C>) command;
      reply = sessions.keep(exec, commands.run(exec.command(), exec.session(), at));
    }
    sessions.evictResultsTo(Math.max(0, machine.maxCachedResultBytes(at)));
    if (reply instanceof SessionReply.Opened<R> opened) {
      keys.put(opened.session(), key);
    } else if (session != null && reply instanceof SessionReply.Closed) {
      close(session, at);
    }
    return reply;
  }

  private void close(SessionId session, Moment at) {
    isClosing = false;
    try {
      end(session, false, at);
    } catch (Rerun e) {
      isClosing = true;
      throw e;
    }
  }

  private boolean isNew(Object request) {
    SessionRequest<?> own = (SessionRequest<?>) request;
    return !(own.commandOrNull() instanceof SessionCommand.Exec<?> exec)
        || (Long.valueOf(own.key()).equals(keys.get(exec.session())) && sessions.isNew(exec));
  }

  private Optional<?> wakeUp(Object command) {
    return timers == null || ((SessionRequest<?>) command).turn() == null
        ? Optional.of(command)
        : timers.next().map(SessionRequest::tick);
  }

  private boolean mayRenew(SessionId session, Moment at) {
    try {
      return machine.mayRenew(session, at);
    } catch (RuntimeException | Error e) {
      throw UpkeepFailure.in("mayRenew()", e);
    }
  }

  private static @Nullable SessionId sessionOf(SessionCommand<?> command) {
    if (command instanceof SessionCommand.Exec<?> exec) {
      return exec.session();
    } else if (command instanceof SessionCommand.KeepAlive<?> keepAlive) {
      return keepAlive.session();
    }
    return command instanceof SessionCommand.Close<?> close ? close.session() : null;
  }

  private void end(SessionId session, boolean hasExpired, Moment at) {
    keys.remove(session);
    try {
      machine.onSessionEnd(session, hasExpired, at);
    } catch (RuntimeException | Error e) {
      throw UpkeepFailure.in("onSessionEnd()", e);
    }
  }

  /**
   * Returns when the next {@linkplain SessionRequest#tick tick} is due, by the replicated clock: at
   * the deadline of the wrapped state machine, and at least every 250 ms while sessions exist.
   */
  public long nextDeadlineMillis() {
    long expiry = sessions.nextExpiryMillis();
    long tick =
        expiry == Timers.NONE
            ? Timers.NONE
            : SessionState.deadline(
                replicatedMillis, Math.min(expiry - sessionMillis, TICK_MILLIS));
    return Math.min(tick, machine.nextDeadlineMillis());
  }

  /** Returns the number of sessions. Call it only in a query. */
  public int sessions() {
    return keys.size();
  }

  @Override
  public Snapshot snapshot() {
    int format = timers != null && timers.isHeldBack() ? HELD_BACK_FORMAT : FORMAT;
    long session = sessionMillis;
    long replicated = replicatedMillis;
    TreeMap<SessionId, Long> copy = new TreeMap<>(keys);
    Snapshot inner = sessions.snapshot();
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      data.writeInt(format);
      data.writeLong(session);
      data.writeLong(replicated);
      data.writeInt(copy.size());
      for (Map.Entry<SessionId, Long> entry : copy.entrySet()) {
        data.writeLong(entry.getKey().slot());
        data.writeInt(entry.getKey().index());
        data.writeLong(entry.getValue());
      }
      inner.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int format = data.readInt();
    if (format != FORMAT && format != HELD_BACK_FORMAT) {
      throw new IOException(
          "the snapshot was not written by OwningSessions of this release; start the application"
              + " that wrote it, or a new cluster with empty data directories");
    }
    if (timers != null) {
      timers.setHeldBack(format == HELD_BACK_FORMAT);
    }
    sessionMillis = data.readLong();
    replicatedMillis = data.readLong();
    keys.clear();
    for (int left = data.readInt(); left > 0; left--) {
      keys.put(new SessionId(data.readLong(), data.readInt()), data.readLong());
    }
    sessions.restore(in);
  }

  @Override
  public long digest() {
    return digestAround(machine.digest());
  }

  private long digestAround(long own) {
    long inner = sessions.digestAround(own);
    return inner == NO_DIGEST ? NO_DIGEST : new HashMixer().add(inner).add(sessionMillis).value();
  }

  @Override
  public int digestVersion() {
    return sessions.digestVersion();
  }

  @Override
  public int digestOnlyVersion() {
    return machine.digestOnlyVersion();
  }

  @Override
  public int newestCommandVersion() {
    return machine.newestCommandVersion();
  }

  @Override
  public StateMachine<?, ?> innermost() {
    return machine.innermost();
  }

  @Override
  protected void clearSessions() {
    sessionMillis = 0;
    replicatedMillis = 0;
    keys.clear();
    sessions.clearSessions();
  }

  @Override
  protected Wrapper describe() {
    return new Wrapper(
        "owning-sessions",
        machine,
        this::digestAround,
        () -> sessions.evictResultsTo(0),
        this::isNew,
        this::wakeUp,
        sessions.answers());
  }

  @SuppressWarnings("unchecked") // a state machine has one type of commands and of results
  private static <C, R> Commands<C, SessionId, R> commandsOf(OwningStateMachine<C, R> machine) {
    return machine instanceof Commands.Owner<?, ?, ?> owner
        ? (Commands<C, SessionId, R>) owner.commandRunner()
        : (command, session, at) ->
            session == null ? machine.apply(command, at) : machine.apply(command, session, at);
  }
}

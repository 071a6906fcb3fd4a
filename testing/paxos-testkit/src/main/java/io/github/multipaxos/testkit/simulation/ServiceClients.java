package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Puts the application's commands into sessions, of which some are closed and the others are left
 * to expire. Shows the application's observer only its own commands and results.
 */
final class ServiceClients<C, R> implements RunObserver<SessionRequest<C>, SessionResponse<R>> {

  private static final long KEY = 1;
  private static final int SESSIONS = 4;
  private static final int IN_FLIGHT = SessionLimits.defaults().maxInFlightCommands();

  /** How often a client is replaced instead of sending a command. */
  private static final double TURNOVER = 0.05;

  private final Function<RandomSource, C> command;
  private final RunObserver<C, R> observer;
  private final List<Session> sessions = new ArrayList<>();

  /** The requests in flight, by their operation. A read that names nothing has none. */
  private final Map<Long, SessionRequest<C>> requests = new HashMap<>();

  private static final class Session {
    final SessionId id;
    long sequence;

    Session(SessionId id) {
      this.id = id;
    }
  }

  ServiceClients(Function<RandomSource, C> command, RunObserver<C, R> observer) {
    this.command = command;
    this.observer = observer;
  }

  /** Returns a request outside any session, as for a wake-up or a read. */
  static <C> SessionRequest<C> plain(C command) {
    return SessionRequest.of(KEY, new SessionCommand.Plain<>(command));
  }

  /** Returns the application's command in a request, if it has one. */
  static <C> @Nullable C commandOf(@Nullable SessionRequest<C> request) {
    SessionCommand<C> inner = request == null ? null : request.command().orElse(null);
    if (inner instanceof SessionCommand.Exec<C> exec) {
      return exec.command();
    }
    return inner instanceof SessionCommand.Plain<C> plain ? plain.command() : null;
  }

  SessionRequest<C> draw(RandomSource random) {
    if (sessions.isEmpty() || (sessions.size() < SESSIONS && random.chance(0.5))) {
      return SessionRequest.of(KEY, new SessionCommand.Open<>(random.between(1000, 10_000)));
    }
    Session session = random.pick(sessions);
    if (random.chance(TURNOVER)) {
      sessions.remove(session);
      return random.chance(0.5)
          ? SessionRequest.of(KEY, new SessionCommand.Close<>(session.id))
          : SessionRequest.of(KEY, new SessionCommand.KeepAlive<>(session.id));
    }
    long sequence = ++session.sequence;
    return SessionRequest.of(
        KEY,
        new SessionCommand.Exec<>(
            session.id, sequence, Math.max(0, sequence - IN_FLIGHT), command.apply(random)));
  }

  @Override
  public void onRequest(
      long operation, int client, @Nullable SessionRequest<C> request, long nanos) {
    if (request != null) {
      requests.put(operation, request);
    }
    if (isShown(request)) {
      observer.onRequest(operation, client, commandOf(request), nanos);
    }
  }

  private boolean isShown(@Nullable SessionRequest<C> request) {
    return request == null || commandOf(request) != null;
  }

  @Override
  public void onAnswer(long operation, @Nullable SessionResponse<R> response, long nanos) {
    SessionRequest<C> request = requests.remove(operation);
    SessionReply<R> reply = Objects.requireNonNull(response).reply();
    if (reply instanceof SessionReply.Opened<R> opened) {
      sessions.add(new Session(opened.session()));
    } else if (reply instanceof SessionReply.Applied<R> applied) {
      observer.onAnswer(operation, applied.result(), nanos);
    } else if (request != null
        && request.command().orElse(null) instanceof SessionCommand.Exec<C> refused) {
      sessions.removeIf(it -> it.id.equals(refused.session()));
      observer.onRejected(operation, nanos);
    }
  }

  @Override
  public void onRejected(long operation, long nanos) {
    if (isShown(requests.remove(operation))) {
      observer.onRejected(operation, nanos);
    }
  }

  @Override
  public void onUnknown(long operation, long nanos) {
    if (isShown(requests.remove(operation))) {
      observer.onUnknown(operation, nanos);
    }
  }

  @Override
  public void onSend(NodeId from, NodeId to, Message message) {
    observer.onSend(from, to, message);
  }

  @Override
  public void onDurable(NodeId node, LogRecord record) {
    observer.onDurable(node, record);
  }

  @Override
  public void onProcessEnd(NodeId node) {
    observer.onProcessEnd(node);
  }

  @Override
  public void onProcessStart(NodeId node) {
    observer.onProcessStart(node);
  }

  @Override
  public void onLogRead(NodeId node, List<LogRecord> found) {
    observer.onLogRead(node, found);
  }

  @Override
  public void onTermStart(NodeId node, long token) {
    observer.onTermStart(node, token);
  }

  @Override
  public void onTermEnd(NodeId node, long token) {
    observer.onTermEnd(node, token);
  }
}

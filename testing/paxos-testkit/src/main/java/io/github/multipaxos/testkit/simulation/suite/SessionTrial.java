package io.github.multipaxos.testkit.simulation.suite;

import io.github.multipaxos.Codec;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.RunObserver;
import io.github.multipaxos.testkit.simulation.SeedLine;
import io.github.multipaxos.testkit.simulation.Simulation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A run of a cluster whose clients have sessions, with checks of every answer. Usable for one run
 * only, because the clients keep their state.
 *
 * <p>The first answer to a session and sequence is the original, whichever client asked and on
 * whichever node; every later answer must be equal. {@link DuplicateDetector} checks that no
 * command is applied twice. Even seeds run {@link WideSessions}.
 */
final class SessionTrial
    implements Trial, RunObserver<SessionCommand<String>, SessionReply<String>> {

  /** Limits so small that each of them is reached. */
  static final SessionLimits LIMITS = new SessionLimits(2 * 10 * 768, 40, 4, 60_000);

  private static final int CLIENTS = 8;
  private static final long TTL_MILLIS = 15_000;

  /** Each client has its own time to live, by which it recognises its session. */
  private final SessionClient[] clients;

  private final boolean isWide;
  private final Map<Long, SentCommand> operations = new HashMap<>();
  private final Map<String, String> originals = new HashMap<>();
  private final Map<SessionId, Long> highestAcknowledged = new HashMap<>();
  private final Set<SessionId> opened = new HashSet<>();
  private final Set<SessionId> ended = new HashSet<>();
  private final TreeMap<String, Long> counts = new TreeMap<>();
  private final SeedLine line;
  private @Nullable String violation;

  private record SentCommand(SessionCommand<String> command, boolean isOfEndedSession) {}

  SessionTrial(SeedLine line) {
    this.line = line;
    this.isWide = line.seed() % 2 == 0;
    this.clients =
        LongStream.range(0, CLIENTS)
            .mapToObj(i -> new SessionClient(TTL_MILLIS + i, isWide))
            .toArray(SessionClient[]::new);
  }

  @Override
  public Simulation<?, SessionCommand<String>, SessionReply<String>> simulation() {
    if (isWide) {
      return Simulation.of(line.nodes(), WideSessions::new)
          .commands(SessionCommand.codec(Codec.strings()), this::draw)
          .digest(WideSessions::digest)
          .observer(this)
          .like(line);
    }
    Map<SessionMachine<String, String>, DuplicateDetector> inner = new HashMap<>();
    return Simulation.of(line.nodes(), () -> machine(inner))
        .commands(SessionCommand.codec(Codec.strings()), this::draw)
        .digest(machine -> machine.tableDigest() + " " + inner.get(machine).digest())
        .observer(this)
        .like(line);
  }

  private static SessionMachine<String, String> machine(
      Map<SessionMachine<String, String>, DuplicateDetector> inner) {
    DuplicateDetector detector = new DuplicateDetector();
    SessionMachine<String, String> machine =
        new SessionMachine<>(detector, Codec.strings(), LIMITS);
    inner.put(machine, detector);
    return machine;
  }

  private SessionCommand<String> draw(RandomSource random) {
    return clients[random.below(CLIENTS)].next(random);
  }

  @Override
  public void onRequest(
      long operation, int client, @Nullable SessionCommand<String> command, long nanos) {
    if (command instanceof Exec<String> exec) {
      operations.put(operation, new SentCommand(command, ended.contains(exec.session())));
      highestAcknowledged.merge(exec.session(), exec.acknowledgedThrough(), Math::max);
    } else if (command != null) {
      operations.put(operation, new SentCommand(command, false));
    }
  }

  @Override
  public void onAnswer(long operation, @Nullable SessionReply<String> reply, long nanos) {
    SentCommand request = operations.get(operation);
    if (request == null || reply == null) {
      return; // a read
    }
    if (request.command() instanceof Exec<String> exec) {
      count(reply);
      check(exec, request, reply);
    } else if (reply instanceof SessionReply.Opened<String> open) {
      require(opened.add(open.session()), "session %s is opened twice", open.session());
      clients[(int) (open.ttlMillis() - TTL_MILLIS)].onOpened(open.session());
    } else {
      count(reply);
      if (request.command() instanceof SessionCommand.Close<String> close) {
        end(close.session());
      } else if (request.command() instanceof SessionCommand.KeepAlive<String> keepAlive
          && reply instanceof SessionReply.Rejected) {
        end(keepAlive.session());
      }
    }
  }

  private void check(Exec<String> exec, SentCommand request, SessionReply<String> reply) {
    boolean isExpired = reply.equals(new SessionReply.Rejected<>(RejectionCause.EXPIRED));
    require(
        isExpired || !request.isOfEndedSession(),
        "%s is answered %s after its session had ended",
        exec,
        reply);
    if (reply instanceof SessionReply.Applied<String> answered) {
      notifyAnswered(exec.session(), exec.sequence());
      String original = originals.putIfAbsent(exec.command(), answered.result());
      count(original == null ? "first answer" : "original answer again");
      require(
          answered.result().startsWith(exec.command())
              && (original == null || original.equals(answered.result())),
          "%s is answered '%s', and was '%s'",
          exec,
          answered.result(),
          original);
    } else if (reply.equals(new SessionReply.Rejected<>(RejectionCause.ALREADY_ACKNOWLEDGED))) {
      require(
          exec.sequence() <= highestAcknowledged.getOrDefault(exec.session(), 0L),
          "%s is refused as acknowledged, but never was acknowledged",
          exec);
    } else if (isExpired) {
      end(exec.session());
    }
  }

  private void notifyAnswered(SessionId session, long sequence) {
    for (SessionClient client : clients) {
      client.onAnswered(session, sequence);
    }
  }

  private void end(SessionId session) {
    ended.add(session);
    for (SessionClient client : clients) {
      client.onEnded(session);
    }
  }

  private void count(SessionReply<String> reply) {
    count(
        reply instanceof SessionReply.Rejected<String> refused
            ? "refused " + refused.reason()
            : reply.getClass().getSimpleName());
  }

  private void count(String what) {
    counts.merge("session: " + what, 1L, Long::sum);
  }

  /**
   * Records a violation. Exceptions of an observer would be lost, so the caller of the run asks for
   * the violation.
   */
  private void require(boolean holds, String format, @Nullable Object... words) {
    if (!holds && violation == null) {
      violation = String.format(format, words);
    }
  }

  @Override
  public boolean isReproducible() {
    return false; // its clients keep their state from the run before
  }

  /** Returns the first violation, if there is any. */
  @Override
  public Optional<String> violation() {
    return Optional.ofNullable(violation);
  }

  /** Returns how often each kind of answer was given. */
  @Override
  public Map<String, Long> counts() {
    return counts;
  }
}

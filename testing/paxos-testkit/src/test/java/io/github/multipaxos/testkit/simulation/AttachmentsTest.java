package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Wake-ups, feeds, leader terms and owning sessions in the simulator. */
class AttachmentsTest {

  private static final long TICK = 0;
  private static final Faults CRASHES =
      Faults.none().with(Fault.CRASH, 0.5).with(Fault.PARTITION, 0.2);

  /** A command holds the seat with its number for two seconds. */
  private static final class Seats implements OwningStateMachine<Long, Long> {
    private final Timers<Long> holds = new Timers<>();
    private final Feed<Long> feed = Feed.retaining(2000, event -> Long.BYTES);
    private final transient LongUnaryOperator eventOf;
    private transient int expiredSessions;

    Seats(LongUnaryOperator eventOf) {
      this.eventOf = eventOf;
    }

    Seats() {
      this(seat -> seat);
    }

    @Override
    public Long apply(Long seat, Moment at) {
      onTime(at);
      if (seat != TICK) {
        holds.schedule(seat, at.timeMillis() + 2000);
        feed.publish("held/" + seat, eventOf.applyAsLong(seat));
      }
      return (long) holds.size();
    }

    @Override
    public void onTime(Moment at) {
      for (var due = holds.pollDue(at); due.isPresent(); due = holds.pollDue(at)) {
        feed.publish("free/" + due.get(), -due.get());
      }
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      expiredSessions += hasExpired ? 1 : 0;
    }

    @Override
    public long nextDeadlineMillis() {
      return holds.nextDeadlineMillis();
    }

    @Override
    public Snapshot snapshot() {
      return holds.snapshot(Codec.longs());
    }

    @Override
    public void restore(InputStream in) throws IOException {
      holds.restore(in, Codec.longs());
    }
  }

  private static Simulation<Seats, Long, Long> seats(Supplier<Seats> machine) {
    return Simulation.of(3, machine)
        .commands(Codec.longs(), random -> random.between(1, 30))
        .faults(CRASHES)
        .duration(Duration.ofSeconds(10));
  }

  private static String invariantOf(Simulation<?, ?, ?> simulation) {
    return simulation.attempt().finding().orElseThrow().failure().invariant();
  }

  @Test
  void firesDeadlinesOnAnIdleCluster() {
    Report report = seats(Seats::new).wakeUp(Seats::nextDeadlineMillis, TICK).run();

    assertThat(report.coverage().counts())
        .containsKeys("wake-up", "deadline met on an idle cluster");
  }

  @Test
  void findsADeadlineThatItsCommandDoesNotMove() {
    assertThat(invariantOf(seats(Seats::new).wakeUp(machine -> 1, TICK))).isEqualTo("I29");
  }

  @Test
  void watchesFeedsThroughGaps() {
    Report report = seats(Seats::new).feed(machine -> machine.feed, "free/", "held/1").run();

    assertThat(report.coverage().counts())
        .containsKeys("watch told of events", "watch told of a gap");
  }

  @Test
  void findsEventsThatDifferBetweenReplicas() {
    long[] published = new long[1];

    assertThat(invariantOf(seats(() -> new Seats(seat -> published[0]++)).feed(it -> it.feed)))
        .isEqualTo("I30");
  }

  @Test
  void reportsTheTermsOfLeaderTasks() {
    Map<NodeId, Long> running = new HashMap<>();
    List<Long> tokens = new ArrayList<>();

    seats(Seats::new)
        .observer(
            new RunObserver<>() {
              @Override
              public void onTermStart(NodeId node, long token) {
                assertThat(running.put(node, token)).isNull();
                tokens.add(token);
              }

              @Override
              public void onTermEnd(NodeId node, long token) {
                assertThat(running.remove(node)).isEqualTo(token);
              }
            })
        .run();

    assertThat(tokens).hasSizeGreaterThan(1).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void findsALeaderTokenThatDoesNotRise() {
    NodeId node = NodeId.of(1);
    LeaderTokens tokens = new LeaderTokens();
    tokens.onTerm(node, new Ballot(3, node), 20);
    tokens.onTerm(node, new Ballot(1, node), 10); // a deposed leader that is late

    for (long token : new long[] {5, 10, 20, 25}) {
      assertThatThrownBy(() -> tokens.onTerm(node, new Ballot(2, node), token))
          .hasMessageStartingWith("I31");
    }
  }

  /** Clients that learn their sessions from the answers, and never renew them on purpose. */
  private static final class SessionClients
      implements RunObserver<SessionRequest<Long>, SessionResponse<Long>> {
    private @Nullable SessionId session;
    private long sequence;
    private int applied;

    SessionRequest<Long> next(RandomSource random) {
      return SessionRequest.of(
          7,
          session == null || random.chance(0.1)
              ? new SessionCommand.Open<>(1000)
              : new SessionCommand.Exec<>(
                  session, ++sequence, sequence - 1, random.between(1, 30)));
    }

    @Override
    public void onAnswer(long operation, @Nullable SessionResponse<Long> result, long nanos) {
      if (result != null && result.reply() instanceof SessionReply.Opened<Long> opened) {
        session = opened.session();
      } else if (result != null && result.reply() instanceof SessionReply.Applied) {
        applied++;
      }
    }
  }

  @Test
  void runsSessionsThatOwnThings() {
    SessionClients clients = new SessionClients();
    List<Seats> replicas = new ArrayList<>();
    Supplier<OwningSessions<Long, Long>> machine =
        () -> {
          Seats seats = new Seats();
          replicas.add(seats);
          return new OwningSessions<>(seats, Codec.longs(), SessionLimits.defaults());
        };

    Simulation.of(3, machine)
        .commands(SessionRequest.codec(Codec.longs()), clients::next)
        .wakeUp(OwningSessions::nextDeadlineMillis, SessionRequest.tick())
        .feed(sessions -> ((Seats) sessions.innermost()).feed)
        .observer(clients)
        .faults(CRASHES)
        .duration(Duration.ofSeconds(10))
        .run();

    assertThat(clients.applied).isPositive();
    assertThat(replicas).anyMatch(it -> it.expiredSessions > 0);
  }
}

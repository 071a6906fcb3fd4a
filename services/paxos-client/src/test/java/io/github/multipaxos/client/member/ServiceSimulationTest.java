package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.testkit.simulation.Faults;
import io.github.multipaxos.testkit.simulation.RunObserver;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * The test kit's simulation, which cannot name a {@link ServiceMachine}, runs one as an endpoint.
 */
class ServiceSimulationTest {

  private final Set<String> seen = new TreeSet<>();

  /** Each command sets a timer, and returns its negative. */
  private class Alarms implements ServiceMachine<Long, Long, Long> {
    final Timers<Long> timers = new Timers<>();
    final Feed<Long> feed = Feed.retaining(1 << 20, event -> 8);

    @Override
    public Long apply(Long command, SessionId session, Moment at) {
      timers.schedule(command, at.timeMillis() + 700);
      return -command;
    }

    @Override
    public Long apply(Long command, Moment at) {
      throw new AssertionError("a client's command has a session");
    }

    @Override
    public void onTime(Moment at) {
      for (var due = timers.pollDue(at); due.isPresent(); due = timers.pollDue(at)) {
        seen.add("timer");
        feed.publish("due", event(due.get()));
      }
    }

    long event(long key) {
      return key;
    }

    @Override
    public long nextDeadlineMillis() {
      return timers.nextDeadlineMillis();
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      seen.add(hasExpired ? "expired" : "closed");
    }

    @Override
    public Long query(Long query, Moment at) {
      return 0L;
    }

    @Override
    public Feed<Long> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      return timers.snapshot(Codec.longs());
    }

    @Override
    public void restore(InputStream in) throws IOException {
      timers.restore(in, Codec.longs());
    }
  }

  private static Simulation<Alarms, Long, Long> simulation(Supplier<Alarms> machine) {
    return Simulation.of(3, machine)
        .commands(Codec.longs(), random -> random.between(1, 1000))
        .faults(Faults.none())
        .duration(Duration.ofSeconds(3));
  }

  private static String failureOf(Supplier<Alarms> machine) {
    return simulation(machine).attempt().finding().orElseThrow().failure().getMessage();
  }

  @Test
  void firesTimersEndsSessionsAndShowsTheObserverItsOwnCommands() {
    Map<Long, Long> commands = new HashMap<>();
    RunObserver<Long, Long> observer =
        new RunObserver<>() {
          @Override
          public void onRequest(long operation, int client, Long command, long nanos) {
            commands.put(operation, command);
          }

          @Override
          public void onAnswer(long operation, Long result, long nanos) {
            assertThat(commands).containsKey(operation);
            Long command = commands.get(operation);
            assertThat(result).isEqualTo(command == null ? null : -command);
            seen.add(command == null ? "read" : "answer");
          }
        };

    simulation(Alarms::new).observer(observer).run();

    assertThat(seen).containsExactly("answer", "closed", "expired", "read", "timer");
  }

  @Test
  void findsADeadlineThatOnTimeLeavesInPlace() {
    class Deaf extends Alarms {
      @Override
      public void onTime(Moment at) {}
    }

    assertThat(failureOf(Deaf::new)).contains("stays overdue");
  }

  @Test
  void findsTimersThatAreNotRestored() {
    class Forgetful extends Alarms {
      @Override
      public void restore(InputStream in) {}
    }

    assertThat(failureOf(Forgetful::new)).contains("nextDeadlineMillis");
  }

  private static String failureOf(Simulation<Alarms, Long, Long> simulation) {
    return simulation.attempt().finding().orElseThrow().describe("", "");
  }

  @Test
  void checksResultsAndEventsWithTheirCodecs() {
    Codec<Long> refusing = Codec.of(value -> null, bytes -> 0L);
    Codec<Long> lossy = Codec.of(value -> new byte[0], bytes -> 0L);
    var sound = simulation(Alarms::new).results(Codec.longs()).events(Codec.longs()).seed(7);

    assertThat(sound.attempt().finding()).isEmpty();
    assertThat(failureOf(sound.results(refusing)))
        .contains("U2: the codec cannot encode the result of command", sound.line().toString());
    assertThat(failureOf(sound.results(lossy))).contains("does not preserve the result");
    assertThat(failureOf(sound.events(refusing))).contains("cannot encode an event of slot");
    assertThat(failureOf(sound.events(lossy))).contains("does not preserve an event");
    assertThat(failureOf(sound.reads(random -> 1L, (alarms, read) -> null)))
        .contains("cannot encode the result of the read 1");
  }

  @Test
  void findsASnapshotThatFailsOnlyOnce() {
    AtomicLong written = new AtomicLong();
    class Failing extends Alarms {
      @Override
      public Snapshot snapshot() {
        Snapshot whole = super.snapshot();
        return out -> {
          if (written.incrementAndGet() == 1) {
            throw new IllegalArgumentException("State.owner is null");
          }
          whole.writeTo(out);
        };
      }
    }

    assertThat(failureOf(simulation(Failing::new).duration(Duration.ofSeconds(20))))
        .contains("cannot write a snapshot after", "State.owner is null");
  }

  @Test
  void findsEventsThatDifferBetweenReplicas() {
    AtomicLong shared = new AtomicLong();
    class Straying extends Alarms {
      @Override
      long event(long key) {
        return shared.incrementAndGet();
      }
    }

    assertThat(failureOf(Straying::new)).contains("event");
  }
}

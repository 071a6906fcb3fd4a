package io.github.multipaxos.testkit.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the node gives a correct store every command once, whichever members fail. */
class StoresInAClusterTest {

  private static final int ROUNDS = 150;
  private static final long TICK = 0;

  @TempDir Path root;

  /** The slots in which any node has applied each command. */
  private final Map<Long, Set<Long>> slots = new TreeMap<>();

  private final Set<Long> answered = new TreeSet<>();

  /** Adds a command to its store; with timers, once more five seconds later. */
  private final class Adder implements StateMachine<Long, Long> {
    private final Tallies store;
    private final boolean hasTimers;
    private final Timers<Long> timers = new Timers<>();

    Adder(Path directory, boolean hasTimers) {
      this.store = new JournalStore(directory, Tallies.Flaw.NONE);
      this.hasTimers = hasTimers;
    }

    @Override
    public Long apply(Long command, Moment at) {
      for (var due = timers.pollDue(at); due.isPresent(); due = timers.pollDue(at)) {
        store.apply(due.get(), at);
      }
      if (command != TICK) {
        slots.computeIfAbsent(command, first -> new TreeSet<>()).add(at.slot());
        store.apply(command, at);
        if (hasTimers) {
          timers.schedule(command, at.timeMillis() + 5000);
        }
      }
      return command;
    }

    long total() {
      return store.counters().values().stream().mapToLong(it -> it).sum();
    }

    @Override
    public Snapshot snapshot() {
      return hasTimers ? timers.snapshot(Codec.longs()) : Snapshot.NONE;
    }

    @Override
    public void restore(InputStream in) throws IOException {
      if (hasTimers) {
        timers.restore(in, Codec.longs());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "4, 2"})
  @Tag("full")
  void keepsStoresThatHoldTheWholeState(int replicas, long seed) throws IOException {
    Storm<Long, Long> storm = runWholeState(replicas, seed);

    assertThat(storm.kept()).isPositive();
    assertThat(storm.installed()).isPositive();
  }

  @Test
  void restoresStoresWithSessionsAndTimers() throws IOException {
    Storm<?, ?> storm = runWithSessions(4, 3);

    assertThat(storm.kept()).isZero();
    assertThat(storm.installed()).isPositive();
  }

  @Tag("full")
  @ParameterizedTest
  @MethodSource("seeds")
  void holdsWithOtherSeeds(long seed) throws IOException {
    int replicas = 2 + (int) (seed % 3);
    if (seed % 4 == 0) {
      runWithSessions(replicas, seed);
    } else {
      runWholeState(replicas, seed);
    }
  }

  static LongStream seeds() {
    return LongStream.range(100, 124);
  }

  private Storm<Long, Long> runWholeState(int replicas, long seed) throws IOException {
    Subject<Adder, Long, Long> subject =
        new Subject<>(it -> new Adder(it, false), it -> it.store, Codec.longs(), Adder::total);
    Storm<Long, Long> storm = new Storm<>(subject, (machine, builder) -> {}, replicas, root, seed);
    for (long round = 0; round < ROUNDS; round++) {
      for (CompletableFuture<Long> result : storm.propose(List.of(2 * round + 1, 2 * round + 2))) {
        var _ = result.thenAccept(answered::add);
      }
      storm.disturb();
    }
    requireEachOnce(storm.calmDown(), 1);
    return storm;
  }

  private Storm<?, ?> runWithSessions(int replicas, long seed) throws IOException {
    Subject<SessionMachine<Long, Long>, SessionCommand<Long>, SessionReply<Long>> subject =
        new Subject<>(
            it ->
                new SessionMachine<>(new Adder(it, true), Codec.longs(), SessionLimits.defaults()),
            it -> adderOf(it).store,
            SessionCommand.codec(Codec.longs()),
            it -> adderOf(it).total());
    Storm<SessionCommand<Long>, SessionReply<Long>> storm =
        new Storm<>(subject, StoresInAClusterTest::addWakeUp, replicas, root, seed);
    SessionReply<Long> opened =
        storm.await(storm.propose(List.of(new SessionCommand.Open<>(3_600_000))).get(0));
    SessionId session = ((SessionReply.Opened<Long>) opened).session();
    for (long next = 2; next < ROUNDS; next++) {
      // Each command is sent again in the next round, as by a client that got no answer.
      List<SessionCommand<Long>> commands =
          LongStream.of(next - 1, next)
              .<SessionCommand<Long>>mapToObj(
                  it -> new SessionCommand.Exec<>(session, it, Math.max(0, it - 30), it))
              .toList();
      for (CompletableFuture<SessionReply<Long>> result : storm.propose(commands)) {
        var _ = result.thenAccept(this::onReply);
      }
      storm.disturb();
    }
    requireEachOnce(storm.calmDown(), 2);
    return storm;
  }

  private void onReply(SessionReply<Long> reply) {
    if (reply instanceof SessionReply.Applied<Long> applied) {
      answered.add(applied.result());
    }
  }

  private static Adder adderOf(StateMachine<?, ?> machine) {
    return (Adder) machine.innermost();
  }

  private static void addWakeUp(
      StateMachine<?, ?> machine, PaxosNode.Builder<SessionCommand<Long>, ?> builder) {
    builder.wakeUp(adderOf(machine).timers::nextDeadlineMillis, new SessionCommand.Plain<>(TICK));
  }

  private void requireEachOnce(List<Object> totals, int additionsPerCommand) {
    assertThat(answered).isNotEmpty().isSubsetOf(slots.keySet());
    assertThat(slots.values()).allMatch(it -> it.size() == 1);
    long sum = slots.keySet().stream().mapToLong(it -> it).sum();
    assertThat(totals).containsOnly(sum * additionsPerCommand);
  }
}

package io.github.multipaxos.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs the store under real nodes. Node 1 founds the cluster alone. */
@NeedsRocksDb
@Timeout(300)
class ReplicationTest {
  private static final Command INCREMENT = new Command.Add("n", 1);
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @TempDir Path directory;

  private final Deque<AutoCloseable> running = new ArrayDeque<>();
  private final List<String> addresses =
      Stream.generate(() -> "127.0.0.1:" + Loopback.freePort()).limit(3).toList();

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : running) {
      each.close();
    }
  }

  private Path data(int id) {
    return directory.resolve("node-" + id);
  }

  private String address(int id) {
    return addresses.get(id - 1);
  }

  private <C, R> Replica<C, R> start(
      int id, Function<RocksMachine, PaxosNode.Builder<C, R>> builder) throws IOException {
    Replica<C, R> replica =
        Replica.start(
            data(id),
            machine ->
                id == 1
                    ? builder.apply(machine).self(1).members("1=" + address(1))
                    : builder.apply(machine).joinsAs(id, address(id)));
    running.push(replica);
    return replica;
  }

  private Replica<Command, Long> start(int id) throws IOException {
    return start(id, machine -> PaxosNode.builder(machine, Command.CODEC));
  }

  /** Proposes all at once, so that many share a slot. */
  private static void times(int count, Supplier<CompletableFuture<?>> proposal) {
    Stream.generate(proposal).limit(count).toList().forEach(CompletableFuture::join);
  }

  private static void increment(Replica<Command, Long> replica, int count) {
    times(count, () -> replica.node().propose(INCREMENT));
  }

  private static void writeAndSnapshot(Replica<Command, Long> replica) {
    for (int i = 0; i < 3; i++) {
      replica.node().propose(new Command.Put("z", new byte[Replica.SEGMENT_BYTES / 2])).join();
    }
    replica.node().snapshot().join();
  }

  /** Writes and takes snapshots until the present files of node 1 with such names are deleted. */
  private void outlast(Replica<Command, Long> first, Predicate<String> names) throws IOException {
    List<Path> files;
    try (Stream<Path> log = Files.list(data(1).resolve("log"));
        Stream<Path> store = Files.list(data(1).resolve("store/rocksdb"))) {
      files =
          Stream.concat(log, store).filter(it -> names.test(it.getFileName().toString())).toList();
    }
    assertThat(files).isNotEmpty();
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              writeAndSnapshot(first);
              return files.stream().noneMatch(Files::exists);
            });
  }

  /** Has the log so far deleted, so that a member that lacks it needs a snapshot. */
  private void compactLog(Replica<Command, Long> first) throws IOException {
    outlast(first, name -> LogFormat.segmentOf(name).isPresent());
  }

  /** Counts the commands that reach the machine, and keeps no state of its own. */
  private record Counting(RocksMachine machine, AtomicLong applied)
      implements StateMachine<Command, Long> {
    @Override
    public Long apply(Command command, Moment at) {
      applied.incrementAndGet();
      return machine.apply(command, at);
    }

    @Override
    public long digest() {
      return machine.digest();
    }

    @Override
    public Snapshot snapshot() {
      return machine.snapshot();
    }

    @Override
    public void restore(InputStream in) {
      machine.restore(in);
    }
  }

  private Replica<Command, Long> startCounting(int id, AtomicLong applied) throws IOException {
    return start(id, machine -> PaxosNode.builder(new Counting(machine, applied), Command.CODEC));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestartAppliesNoIncrementAgain(boolean hasSnapshot) throws IOException {
    Replica<Command, Long> before = start(1);
    increment(before, 600);
    if (hasSnapshot) {
      before.node().snapshot().join();
    }
    increment(before, 400);
    long digest = before.digest();
    before.close();

    AtomicLong applied = new AtomicLong();
    Replica<Command, Long> after = startCounting(1, applied);

    assertThat(after.count()).isEqualTo(1000);
    assertThat(after.digest()).isEqualTo(digest);
    assertThat(applied).hasValue(0);
    assertThat(after.node().propose(INCREMENT).join()).isEqualTo(1001);
  }

  @Test
  void aLostStoreComesBackFromTheSnapshotAndTheLog() throws IOException {
    Replica<Command, Long> before = start(1);
    increment(before, 600);
    before.node().snapshot().join();
    increment(before, 400);
    before.close();
    FileTrees.delete(data(1).resolve("store"));

    AtomicLong applied = new AtomicLong();

    assertThat(startCounting(1, applied).count()).isEqualTo(1000);
    assertThat(applied).hasValue(400);
  }

  private Replica<SessionCommand<Command>, SessionReply<Long>> startWithSessions()
      throws IOException {
    return start(
        1,
        machine ->
            PaxosNode.builder(
                new SessionMachine<>(machine, Codec.longs(), SessionLimits.defaults()),
                SessionCommand.codec(Command.CODEC)));
  }

  @Test
  void aSessionRemembersItsResultsAcrossARestart() throws IOException {
    var before = startWithSessions();
    var opened = before.node().propose(new SessionCommand.Open<>(600_000), PATIENCE).join();
    SessionId session = ((SessionReply.Opened<Long>) opened).session();
    long sequence = 0;
    for (int round = 1; round <= 27; round++) {
      for (int i = 0; i < 37; i++) {
        increment(before, session, ++sequence);
      }
      if (round == 15) {
        before.node().snapshot().join();
      }
    }
    assertThat(increment(before, session, ++sequence)).isEqualTo(1000);
    before.close();

    var after = startWithSessions();

    assertThat(increment(after, session, sequence)).isEqualTo(1000);
    assertThat(after.count()).isEqualTo(1000);
  }

  private static long increment(
      Replica<SessionCommand<Command>, SessionReply<Long>> replica,
      SessionId session,
      long sequence) {
    var exec = new SessionCommand.Exec<>(session, sequence, sequence - 1, INCREMENT);
    return ((SessionReply.Applied<Long>) replica.node().propose(exec, PATIENCE).join()).result();
  }

  /** A command names a timer on the heap, which increments the counter on disk after a day. */
  private record Delaying(RocksMachine machine, Timers<String> timers)
      implements StateMachine<String, Long> {
    static final String TICK = "";

    @Override
    public Long apply(String timer, Moment at) {
      while (timers.pollDue(at).isPresent()) {
        machine.apply(INCREMENT, at);
      }
      if (!timer.equals(TICK)) {
        timers.schedule(timer, at.timeMillis() + Duration.ofDays(1).toMillis());
      }
      return machine.apply(new Command.Add("commands", timer.equals(TICK) ? 0 : 1), at);
    }

    @Override
    public Snapshot snapshot() {
      return timers.snapshot(Codec.strings());
    }

    @Override
    public void restore(InputStream in) throws IOException {
      timers.restore(in, Codec.strings());
    }
  }

  private Replica<String, Long> startWithTimers(int daysLater) throws IOException {
    Timers<String> timers = new Timers<>();
    return start(
        1,
        machine ->
            PaxosNode.builder(new Delaying(machine, timers), Codec.strings())
                .wallClock(() -> Instant.now().plus(Duration.ofDays(daysLater)))
                .wakeUp(timers::nextDeadlineMillis, Delaying.TICK));
  }

  @Test
  void timersOnTheHeapSurviveARestartAndFireOnce() throws IOException {
    var first = startWithTimers(0);
    first.node().propose("in the snapshot").join();
    first.node().snapshot().join();
    first.node().propose("in the log").join();
    first.close();

    var second = startWithTimers(2);
    await().atMost(PATIENCE).until(() -> second.count() >= 2);
    second.close();

    var third = startWithTimers(4);
    assertThat(third.node().propose(Delaying.TICK).join()).isEqualTo(2);
    assertThat(third.count()).isEqualTo(2);
  }

  @Test
  void aMemberAndAWitnessJoinFromASnapshot() throws IOException {
    Replica<Command, Long> first = start(1);
    increment(first, 1000);
    compactLog(first);
    AtomicLong applied = new AtomicLong();
    Replica<Command, Long> second = startCounting(2, applied);
    var witness = Replica.start(data(3), PaxosNode.witness().joinsAs(3, address(3)));
    running.push(witness);

    first.node().changeMembers(to -> to.add(2, address(2)).addWitness(3, address(3))).join();

    assertThat(second.digest()).isEqualTo(first.digest());
    assertThat(applied).hasValue(0);
    await().atMost(PATIENCE).until(() -> witness.details().snapshotSlot() > 0);

    first.close();
    assertThat(second.node().propose(INCREMENT).join()).isEqualTo(1001);
  }

  @Test
  void aBackupFoundsANewCluster() throws IOException {
    Replica<Command, Long> old = start(1);
    increment(old, 1000);
    long digest = old.digest();
    Path backup = directory.resolve("backup");
    old.node().backup(backup).join();
    increment(old, 5);
    old.close();
    // The store of the old cluster is ahead of the backup, and must be neither believed nor erased.
    Files.move(data(1).resolve("store"), Files.createDirectory(data(2)).resolve("store"));

    String target = data(2).resolve("log").toString();
    CommandLine paxos =
        FileCommands.addTo(
            new CommandLine(CommandLine.Model.CommandSpec.create()), String::valueOf);
    assertThat(paxos.execute("restore", backup.toString(), "--to", target, "--cluster", "new"))
        .isZero();

    Function<RocksMachine, PaxosNode.Builder<Command, Long>> founder =
        machine ->
            PaxosNode.builder(machine, Command.CODEC)
                .cluster("new")
                .self(2)
                .members("2=" + address(2))
                .existing();
    try (RocksStore later = new RocksStore(data(2).resolve("store"))) {
      assertThatThrownBy(
              () -> Replica.start(data(2), founder.apply(new RocksMachine(later)).diskState(later)))
          .hasMessageContaining("move the store's files away");
      assertThat(new RocksMachine(later).count("n")).isEqualTo(1005);
    }
    FileTrees.delete(data(2).resolve("store"));

    for (int start = 0; start < 2; start++) {
      try (Replica<Command, Long> restored = Replica.start(data(2), founder)) {
        assertThat(restored.digest() == digest).isEqualTo(start == 0);
        assertThat(restored.node().propose(INCREMENT).join()).isEqualTo(1001 + start);
      }
    }
  }

  /** A learner, so that it fetches from the same member each time. */
  @Test
  void aMemberThatHasLostFilesOfItsSnapshotsFetchesOneAgain() throws IOException {
    Replica<Command, Long> first = start(1);
    increment(first, 100);
    compactLog(first);
    Replica<Command, Long> learner = start(2);
    first.node().changeMembers(to -> to.addLearner(2, address(2))).join();
    increment(first, 100);
    assertThat(learner.count()).isEqualTo(200);
    learner.node().snapshot().join(); // newer than that of its peer
    learner.close();
    try (Stream<Path> files = Files.list(data(2).resolve("log"))) {
      for (Path file :
          files.filter(it -> it.getFileName().toString().startsWith("file-")).toList()) {
        Files.delete(file);
      }
    }

    AtomicLong applied = new AtomicLong();
    Replica<Command, Long> healed = startCounting(2, applied);

    assertThat(healed.digest()).isEqualTo(first.digest());
    assertThat(applied).as("the store was replaced").hasValue(100);
  }

  @Test
  void aMemberThatFallsBehindAgainFetchesOnlyNewFiles() throws IOException {
    Replica<Command, Long> first = start(1);
    for (int i = 0; i < 20; i++) {
      first.node().propose(new Command.Generate(256L * i, 256)).join(); // 80 MiB in all
    }
    first.node().snapshot().join();
    // Compaction makes a table of 64 MiB. Later writes have higher keys, and leave it alone.
    outlast(first, name -> name.endsWith(".sst"));
    compactLog(first);
    Replica<Command, Long> learner = start(2);
    first.node().changeMembers(to -> to.addLearner(2, address(2))).join();
    assertThat(learner.digest()).isEqualTo(first.digest());
    assertThat(learner.receivedBytes()).isGreaterThan(80L << 20);
    learner.close();

    times(1000, () -> first.node().propose(new Command.Put("y", new byte[1])));
    compactLog(first);
    AtomicLong applied = new AtomicLong();
    Replica<Command, Long> again = startCounting(2, applied);

    assertThat(again.digest()).isEqualTo(first.digest());
    assertThat(applied).hasValueLessThan(1000);
    assertThat(again.receivedBytes()).isLessThan(64L << 20);
  }
}

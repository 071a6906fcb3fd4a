package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts state machines of several kinds on a restored backup, in virtual time. */
class RestoredKindTest {

  private static final SessionLimits LIMITS = SessionLimits.defaults();
  private static final Codec<Add> ADD = CborCodec.of(Add.class);
  private static final int FIRST = 2;

  @TempDir private Path directory;
  private final Driver driver = new Driver();
  private final Map<Integer, MemoryDisk> disks = new HashMap<>();

  record Add(long amount) {}

  record Total(long sum) {}

  record Name(String text) {}

  /** Its snapshots have names, which a restore checks. */
  private static class Sum implements ServiceMachine<Add, Long, Long> {
    private final Feed<Long> feed = Feed.retaining(1024, _ -> Long.BYTES);
    long sum;

    @Override
    public Long apply(Add command, Moment at) {
      sum += command.amount();
      return sum;
    }

    @Override
    public Long query(Add query, Moment at) {
      return sum;
    }

    @Override
    public Feed<Long> feed() {
      return feed;
    }

    @Override
    public long digest() {
      return sum;
    }

    @Override
    public int newestCommandVersion() {
      return 3;
    }

    @Override
    public Snapshot snapshot() {
      return CborSnapshots.of(Total.class).capture(new Total(sum));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = CborSnapshots.of(Total.class).restore(in).sum();
    }
  }

  private static PaxosNode.Builder<Add, Long> bare() {
    return PaxosNode.builder(new Sum(), ADD);
  }

  private static PaxosNode.Builder<SessionCommand<Add>, SessionReply<Long>> sessions(Sum sum) {
    return PaxosNode.builder(
        new SessionMachine<>(sum, Codec.longs(), LIMITS), SessionCommand.codec(ADD));
  }

  /** Node 1 is the old cluster, node 2 is the restored one, and later nodes join that. */
  private <C, R> PaxosNode.Builder<C, R> equip(int id, PaxosNode.Builder<C, R> builder) {
    var _ = driver.place(builder);
    builder
        .cluster(id < FIRST ? "old" : "new")
        .log(driver.newLog(disks.computeIfAbsent(id, it -> new MemoryDisk(it))))
        .transport(driver.newTransport());
    return id > FIRST
        ? builder.joinsAs(id, "memory:" + id)
        : builder.self(id).members(id + "=memory:" + id);
  }

  /** Returns a backup of the sum 40. */
  private Path backup(boolean isAdopted) throws IOException {
    Path file = directory.resolve("backup");
    if (isAdopted) {
      Sum sum = new Sum();
      sum.sum = 40;
      var _ = PaxosNode.adopt(null, sum.snapshot(), 2, file);
    } else {
      try (var old = equip(1, bare()).start()) {
        old.propose(new Add(40)).join();
        old.backup(file).join();
      }
    }
    return file;
  }

  /** Runs {@code paxos restore}, and moves what it has written to a disk in memory. */
  private void restore(Path backup) throws IOException {
    Path data = directory.resolve("data");
    Terminal terminal = new Terminal();
    assertThat(terminal.run("restore", backup, "--to", data, "--cluster", "new"))
        .as(terminal.err())
        .isZero();
    ClusterId cluster = new ClusterId("new");
    NodeId node = NodeId.of(FIRST);
    List<LogRecord> records = new ArrayList<>();
    try (FileLog from = FileLog.in(data)) {
      var identity = from.open(cluster, node, Set.of(node), records::add, (_, _) -> {});
      disks.put(FIRST, new MemoryDisk(identity.incarnation()));
      SnapshotId snapshot = from.snapshots().list().getFirst();
      try (MemoryLog to = MemoryLog.stepped(disks.get(FIRST));
          InputStream in = from.snapshots().open(snapshot).orElseThrow()) {
        var _ = to.open(cluster, node, Set.of(node), _ -> {}, (_, _) -> {});
        try (SnapshotStore.Draft draft = to.snapshots().begin(snapshot.slot())) {
          in.transferTo(draft.stream());
          var _ = draft.finish();
        }
        to.append(records, () -> {});
        assertThat(to.syncNext()).isTrue();
      }
    }
  }

  @Test
  void anAdoptedStateBeginsAtItsVersionAndReachesANewMember() throws IOException {
    restore(backup(true));

    try (var first = equip(FIRST, bare()).start();
        var joined = equip(3, bare()).start()) {
      first.changeMembers(to -> to.add(3, "memory:3")).join();

      assertThat(joined.propose(new Add(2)).join()).isEqualTo(42);
      assertThat(joined.commandVersion()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBareBackupGainsSessionsOnEveryMemberAndAtEveryStart(boolean isAdopted) throws IOException {
    restore(backup(isAdopted));
    SessionCommand<Add> add;
    try (var first = equip(FIRST, sessions(new Sum())).start()) {
      var opened = first.propose(new SessionCommand.Open<>(3_600_000)).join();
      add =
          new SessionCommand.Exec<>(
              ((SessionReply.Opened<Long>) opened).session(), 1, 0, new Add(2));
      first.propose(add).join();
    }

    Sum sum = new Sum();
    try (var first = equip(FIRST, sessions(new Sum())).start();
        var joined = equip(3, sessions(sum)).start()) {
      first.changeMembers(to -> to.add(3, "memory:3")).join();
      assertThat(joined.propose(add).join()).isEqualTo(new SessionReply.Applied<>(42L));
      driver.advance(Duration.ofSeconds(5)); // the members compare their states

      assertThat(joined.read(Consistency.LINEARIZABLE, () -> sum.sum).join()).isEqualTo(42);
      assertThat(first.details().failure()).isEmpty();
    }
    assertThatThrownBy(() -> equip(FIRST, bare()).start())
        .hasMessageContaining("data directory was written by a SessionMachine");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBareBackupGainsAnEndpoint(boolean isAdopted) throws IOException {
    restore(backup(isAdopted));
    Sum sum = new Sum();
    var service = Service.of("sum", ADD, Codec.longs(), Codec.longs());

    try (var endpoint = Endpoint.start(service, sum, it -> equip(FIRST, it))) {
      assertThat(endpoint.node().read(Consistency.LINEARIZABLE, () -> sum.sum).join())
          .isEqualTo(40);
      assertThat(endpoint.sessions().join()).isZero();
    }
  }

  @Test
  void aClusterThatHasRunBareGainsNoSessions() throws IOException {
    restore(backup(true));
    try (var first = equip(FIRST, bare()).start()) {
      first.propose(new Add(2)).join();
    }

    assertThatThrownBy(() -> equip(FIRST, sessions(new Sum())).start())
        .hasMessageContaining("To add sessions or remote clients, restore a backup");
  }

  @Test
  void aBackupWithSessionsKeepsItsWrapper() throws IOException {
    Path file = directory.resolve("backup");
    try (var old = equip(1, sessions(new Sum())).start()) {
      old.propose(new SessionCommand.Plain<>(new Add(40))).join();
      old.backup(file).join();
    }
    restore(file);
    var owning =
        PaxosNode.builder(
            new OwningSessions<>(new Sum(), Codec.longs(), LIMITS), SessionRequest.codec(ADD));

    for (var other : List.of(bare(), owning)) {
      assertThatThrownBy(() -> equip(FIRST, other).start())
          .hasMessageContaining("the snapshot was written by a SessionMachine");
    }
  }

  /** A node that tries a skip restores the same snapshot again, on the same state machine. */
  @Test
  void sessionsAreForgottenBeforeTheBareStateIsRead() {
    Sum sum = new Sum();
    var owning = new OwningSessions<>(sum, Codec.longs(), LIMITS);
    long empty = owning.digest();
    var _ =
        owning.apply(
            SessionRequest.of(7, new SessionCommand.Open<>(60_000)), new Moment(1, 100, 1));

    assertThat(Wrapper.clear(owning)).isSameAs(sum);

    assertThat(owning.sessions()).isZero();
    assertThat(owning.digest()).isEqualTo(empty);
  }

  private static final class Recorded extends RecordMachine<Total, Add, Long> {
    Recorded() {
      super(new Total(0));
    }

    @Override
    public Long apply(Add command, Moment at) {
      return state().sum();
    }
  }

  /** A replica has a host, and so real threads. */
  @Test
  @Tag("full")
  void aReplicaTakesNoBareBackup() throws IOException {
    Path data = directory.resolve("data");
    Terminal terminal = new Terminal();
    assertThat(
            terminal.run(
                "restore", backup(false), "--to", data, "--host", 1, "--cluster", "default"))
        .isZero();

    assertThatThrownBy(
            () ->
                Replica.start(new Recorded(), 1, "1=127.0.0.1:" + Loopback.freePort(), data)
                    .close())
        .hasMessageContaining("the snapshot was written by a plain StateMachine");
  }

  @Test
  void anotherMachineIsRefusedAndLocksNobodyOut() throws IOException {
    restore(backup(false));
    Sum other =
        new Sum() {
          @Override
          public void restore(InputStream in) throws IOException {
            sum = CborSnapshots.of(Name.class).restore(in).text().length();
          }
        };

    assertThatThrownBy(() -> equip(FIRST, sessions(other)).start())
        .hasMessageContaining("a snapshot could not be restored")
        .hasMessageContaining("Name");

    try (var first = equip(FIRST, bare()).start()) {
      assertThat(first.propose(new Add(2)).join()).isEqualTo(42);
    }
  }
}

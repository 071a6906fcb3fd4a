package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.Total;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a running node whose log is in files, and runs a new cluster from the backup. */
@Tag("full")
class RestoreTest {

  private static final long HOUR = 3_600_000;

  @TempDir private Path directory;
  private final Terminal terminal = new Terminal();
  private final List<Adder> started = new ArrayList<>();

  /** A node that adds up numbers, for clients with sessions. */
  private record Adder(Total total, PaxosNode<SessionCommand<Long>, SessionReply<Long>> node) {

    SessionReply<Long> apply(SessionCommand<Long> command) {
      return node.propose(command).join();
    }

    SessionId open() {
      return ((SessionReply.Opened<Long>) apply(new SessionCommand.Open<>(HOUR))).session();
    }

    SessionReply<Long> add(SessionId session, long sequence, long number) {
      return apply(new SessionCommand.Exec<>(session, sequence, 0, number));
    }

    long sum() {
      return node.read(Consistency.LINEARIZABLE, total::sum).join();
    }
  }

  private Adder start(MemoryNetwork network, String cluster, int id, String members, boolean joins)
      throws IOException {
    Total total = new Total();
    PaxosNode.Builder<SessionCommand<Long>, SessionReply<Long>> builder =
        PaxosNode.builder(
                new SessionMachine<>(total, Codec.longs(), SessionLimits.defaults()),
                SessionCommand.codec(Codec.longs()))
            .cluster(cluster)
            .self(id)
            .members(members)
            .log(
                FileLog.in(
                    directory.resolve(cluster + "-" + id),
                    FileLogOptions.DEFAULT.withSegmentBytes(1 << 20)))
            .transport(network.newTransport());
    Adder adder = new Adder(total, (joins ? builder.joins() : builder).start());
    started.add(adder);
    return adder;
  }

  @AfterEach
  void close() {
    started.forEach(it -> it.node().close());
  }

  private Path backup(Adder adder) throws IOException {
    Path file = directory.resolve("shop.backup");
    try (OperationsServer server =
        OperationsServer.start(adder.node(), OperationsOptions.onPort(0).withChanges())) {
      assertThat(terminal.ask(server, "backup", file)).as(terminal.err()).isZero();
    }
    return file;
  }

  @Test
  void continuesWithEverySessionAndNeverGivesItsIdToAnotherClient() throws IOException {
    Adder old = start(MemoryNetwork.threaded(), "shop", 1, "1=localhost:1", false);
    SessionId before = old.open();
    old.add(before, 1, 5);
    old.add(before, 2, 6);
    Path file = backup(old);
    for (int i = 0; i < 30; i++) { // the old cluster goes on
      old.apply(new SessionCommand.Plain<>(1L));
    }
    SessionId after = old.open();
    old.add(after, 1, 100);

    Path target = directory.resolve("shop-2-2");
    assertThat(terminal.run("restore", file, "--to", target, "--cluster", "shop-2"))
        .as(terminal.err())
        .isZero();
    assertThat(terminal.out())
        .contains("stop their clients, or wait for the longest time to live")
        .contains("next: start node 2 of cluster shop-2");
    MemoryNetwork network = MemoryNetwork.threaded();
    Adder restored = start(network, "shop-2", 2, "2=a:2", false);

    assertThat(restored.sum()).isEqualTo(11);
    assertThat(restored.add(before, 2, 6)).isEqualTo(new SessionReply.Applied<>(11L));
    assertThat(restored.add(after, 1, 100)).isInstanceOf(SessionReply.Rejected.class);
    assertThat(restored.open()).isGreaterThan(after);
    assertThat(restored.add(before, 3, 1)).isEqualTo(new SessionReply.Applied<>(12L));

    Adder added = start(network, "shop-2", 3, "2=a:2,3=a:3", true);
    restored.node().changeMembers(to -> to.add(3, "a:3")).join();
    assertThat(added.sum()).isEqualTo(12);
    assertThat(added.add(before, 4, 1)).isEqualTo(new SessionReply.Applied<>(13L));
  }

  @Test
  void writesToAnEmptyMountPoint() throws IOException {
    Adder old = start(MemoryNetwork.threaded(), "shop", 1, "1=localhost:1", false);
    old.apply(new SessionCommand.Plain<>(7L));
    Path volume = Files.createDirectories(directory.resolve("shop-2-2/lost+found")).getParent();

    assertThat(terminal.run("restore", backup(old), "--to", volume, "--cluster", "shop-2"))
        .as(terminal.err())
        .isZero();

    assertThat(start(MemoryNetwork.threaded(), "shop-2", 2, "2=a:2", false).sum()).isEqualTo(7);
  }

  @Test
  void showsWhatABackupContainsAndWritesNothing() throws IOException {
    Path file = backup(start(MemoryNetwork.threaded(), "shop", 1, "1=localhost:1", false));

    assertThat(terminal.run("restore", file)).isZero();

    assertThat(terminal.out())
        .containsPattern("backup +" + file + ", intact\ntaken at .* by node 1 of cluster shop\n")
        .contains("nothing was written");
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("shop-1", "shop.backup");
  }

  @Test
  void refusesWhatWouldMixClustersOrReplaceData() throws IOException {
    Path file = backup(start(MemoryNetwork.threaded(), "shop", 1, "1=localhost:1", false));
    Path target = directory.resolve("new");

    assertThat(terminal.run("restore", file, "--to", target, "--cluster", "shop")).isEqualTo(64);
    assertThat(terminal.err()).contains("--cluster must differ from the old name, shop");
    assertThat(terminal.run("restore", file, "--to", target)).isEqualTo(64);
    assertThat(terminal.run("restore", file, "--to", directory, "--cluster", "b")).isEqualTo(66);
    assertThat(terminal.err()).contains(directory + " exists already");
    Path part = Files.write(directory.resolve("part"), new byte[0]);
    assertThat(terminal.run("restore", part, "--to", target, "--cluster", "b")).isEqualTo(66);
    assertThat(terminal.err()).contains(part + ": it is too short to be a backup");
    assertThat(target).doesNotExist();

    assertThat(terminal.run("restore", file, "--to", target, "--cluster", "b")).isZero();
    assertThatThrownBy(
            () ->
                PaxosNode.builder(new Total(), Codec.longs())
                    .cluster("shop")
                    .self(2)
                    .members("2=a:2")
                    .log(FileLog.in(target))
                    .transport(MemoryNetwork.threaded().newTransport())
                    .start())
        .hasMessageContaining("belongs to node 2 of cluster b, not to node 2 of cluster shop");
  }
}

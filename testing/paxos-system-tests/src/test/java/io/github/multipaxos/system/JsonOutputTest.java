package io.github.multipaxos.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the fields of {@code paxos --json} that the tests of each subcommand do not read. */
class JsonOutputTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  /** A command of eight bytes that can be found in a segment. */
  private static final String MARK = "the mark";

  @TempDir private Path directory;
  private final Members members = Loopback.members(2);

  @Test
  void describesFiles() throws Exception {
    Path data = directory.resolve("1");
    Path backup = directory.resolve("backup");
    try (var one = node(1).self(1).members(members).start();
        var two = node(2).self(2).members(members).start()) {
      one.propose(1L).join();
      one.backup(backup).join();
      long mark = ByteBuffer.wrap(MARK.getBytes(US_ASCII)).getLong();
      // Two voters need each other, so each has every command in a frame of its own.
      List.of(2L, 3L, mark, 4L, 5L).forEach(it -> two.propose(it).join());
    }

    assertThat(paxos(0, "restore", backup, "--to=" + directory.resolve("a"), "--cluster=a"))
        .contains(".created.beforeStart string");
    assertThat(paxos(0, "recover", data))
        .contains(".lastSlot integer", ".directories[].snapshotSlot integer")
        .contains(".leftOutCommands integer", ".leftOutThroughSlot integer")
        .contains(".uncertainCommands integer");

    Path segment = data.resolve("segment-000000000001.log");
    String damaged = Files.readString(segment, ISO_8859_1).replace(MARK, "damaged!");
    Files.writeString(segment, damaged, ISO_8859_1);
    assertThat(paxos(1, "log", "verify", data))
        .contains(".incarnation string", ".firstSlot integer", ".lastSlot integer")
        .contains(".segments integer", ".frames integer", ".tornBytes integer")
        .contains(".unreadablePlaces integer")
        .contains(".findings[].offset integer", ".findings[].mayLoseRecords boolean")
        .contains(".findings[].slotBefore integer", ".findings[].slotAfter integer")
        .contains(".snapshots[].fetching boolean", ".snapshots[].totalBytes integer");
  }

  @Test
  void describesAMemberAndOneThatFetchesASnapshot() throws Exception {
    String address = "127.0.0.1:" + Loopback.freePort();
    try (var one = node(1).self(1).members(members).start();
        var two = node(2).self(2).members(members).start();
        var three = node(3).joinsAs(3, address).start();
        var page = OperationsServer.start(one, OperationsOptions.onPort(0));
        var itsPage = OperationsServer.start(three, OperationsOptions.onPort(0))) {
      for (var node : List.of(one, one, two, two)) { // a log reaches back to the older snapshot
        node.propose(1L).join();
        node.snapshot().join();
      }
      eventually(
          () ->
              assertThat(paxos(0, "status", "--endpoint=" + page.page()))
                  .contains(".lagMillis integer", ".stallMillis integer")
                  .contains(".slotsPerSecond[] integer", ".certificateValidSeconds integer")
                  .contains(".state.lastRestoreMillis integer")
                  .contains(".members[].roundTripMicros integer")
                  .contains(".members[].quorumDelayMicros integer"));

      var _ = one.changeMembers(it -> it.add(3, address));
      eventually(
          () ->
              assertThat(paxos(1, "status", "--endpoint=" + itsPage.page()))
                  .contains(".fetching.slot integer", ".fetching.bytes integer")
                  .contains(".fetching.totalBytes integer"));
    }
  }

  @Test
  void describesLocksAndEntries() throws Exception {
    try (var member =
            Coordination.start(
                ClientOptions.defaults().withTtl(LONG).withTimeout(LONG),
                node ->
                    node.self(1)
                        .members(Loopback.members(1))
                        .log(log(1))
                        .transport(new StallingTransport()));
        var server = ClientServer.builder(member.endpoint().orElseThrow()).port(0).start()) {
      assertThat(member.lock("cron").acquire(LONG).join()).isPresent();
      member.config(Codec.strings()).put("xa/open/tx/1", "1 commit 1000 a:5f0c1e7a92b4:P").join();
      String servers = "--servers=127.0.0.1:" + server.port();

      assertThat(paxos(0, "locks", servers, "--timeout=1m"))
          .contains(".locks[].permits integer", ".locks[].holders[].token integer")
          .contains(".locks[].holders[].owner string", ".locks[].holders[].session string")
          .contains(".locks[].holders[].since string");
      assertThat(paxos(0, "config", "list", servers, "--timeout=1m"))
          .contains(".entries[].key string", ".entries[].value string")
          .contains(".entries[].version integer");
      assertThat(paxos(0, "in-doubt", servers, "--timeout=1m"))
          .contains(".transactions[].since string");
    }
  }

  @Test
  void hasAnExitCodeOfItsOwnForAnInternalError() throws Exception {
    try (var node = node(1).self(1).members(Loopback.members(1)).start()) {
      node.propose(1L).join();
    }
    var broken =
        new StringWriter() {
          @Override
          public void write(String text, int offset, int length) {
            throw new IllegalStateException("the test provokes an internal error");
          }
        };

    assertThat(run(broken, "log", "stat", directory.resolve("1"))).isEqualTo(70);
  }

  private static Set<String> paxos(int exitCode, Object... words) throws IOException {
    StringWriter out = new StringWriter();
    assertThat(run(out, words)).as("the exit code after %s", out).isEqualTo(exitCode);
    return JsonFields.of(out.toString());
  }

  private static int run(StringWriter out, Object... words) {
    Stream<String> all = Stream.concat(Stream.of(words).map(Object::toString), Stream.of("--json"));
    return FileCommands.execute(
        Commands.paxos().setOut(new PrintWriter(out)), all.toArray(String[]::new));
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(LONG).untilAsserted(assertion);
  }

  private PaxosNode.Builder<Long, Long> node(int id) {
    return PaxosNode.builder(new Echo(), Codec.longs())
        .log(log(id))
        .transport(new StallingTransport())
        .config(PaxosConfig.builder().operationTimeout(LONG).build());
  }

  private FileLog log(int id) {
    return FileLog.in(directory.resolve("" + id), FileLogOptions.DEFAULT.withSegmentBytes(1 << 20));
  }

  /** Has no state, and a snapshot that is sent in several parts. */
  private static final class Echo implements StateMachine<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write(new byte[2 << 20]);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      in.skipNBytes(2 << 20);
    }
  }

  /** Sends only the first part of a snapshot, and reports a certificate as with TLS. */
  private static final class StallingTransport extends ForwardingTransport {
    StallingTransport() {
      super(
          NettyTransport.create(
              NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build()));
    }

    @Override
    public void send(NodeId to, Message message) {
      if (!(message instanceof SnapshotPart part && part.offset() > 0)) {
        super.send(to, message);
      }
    }

    @Override
    public Optional<Duration> certificateValidity() {
      return Optional.of(Duration.ofDays(365));
    }
  }
}

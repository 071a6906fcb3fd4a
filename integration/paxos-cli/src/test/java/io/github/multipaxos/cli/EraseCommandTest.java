package io.github.multipaxos.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.operations.HostOperations;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.Total;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class EraseCommandTest {

  private static final OperationsOptions CHANGES = OperationsOptions.onPort(0).withChanges();
  private static final long SECRET = ByteBuffer.wrap("secret!!".getBytes(ISO_8859_1)).getLong();

  private final Terminal terminal = new Terminal();

  @TempDir Path data;

  @Test
  void namesAMemberThatIsDownAndShowsWhenItHasFinished() throws IOException {
    try (Total.Cluster cluster = Total.cluster(3);
        OperationsServer page = OperationsServer.start(cluster.node(1), CHANGES)) {
      cluster.node(1).propose(7L).join();
      cluster.kill(3);
      cluster.node(1).read(Consistency.LINEARIZABLE, () -> 0).join();

      assertThat(terminal.ask(page, "erase")).as(terminal.err()).isEqualTo(1);
      assertThat(terminal.out())
          .startsWith("the members [1, 2] have erased the log and the snapshots before slot ")
          .contains("\nnot erased: member 3 is not connected. It erases its files when it returns");
      assertThat(terminal.ask(page, "erase", "--status", "--json")).isEqualTo(1);
      assertThat(terminal.out()).contains("\"erasing\":[3]");

      cluster.start(3);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> terminal.ask(page, "erase", "--status") == 0);
      assertThat(terminal.ask(page, "erase", "--json", "--timeout", "2 m")).isZero();
      assertThat(terminal.out()).contains("\"complete\":true", "\"erased\":[1,2,3]");
      assertThat(terminal.ask(page, "erase", "--timeout", "soon")).isEqualTo(64);
    }
  }

  @Test
  void erasesEveryGroupOfAHostAndWhatIsSetAsideOnlyOnRequest() throws IOException {
    try (PaxosHost host =
            PaxosHost.builder()
                .cluster("shop")
                .self(1)
                .members(Loopback.members(1))
                .data(data)
                .log(FileLogOptions.DEFAULT.withSegmentBytes(1 << 20))
                .start();
        OperationsServer page = HostOperations.start(host, CHANGES)) {
      for (var place : List.of(host.main(), host.group("other"))) {
        PaxosNode.Builder<Long, Long> builder = PaxosNode.builder(new Total(), Codec.longs());
        place.accept(builder);
        PaxosNode<Long, Long> node = builder.start();
        node.whenReady().join();
        node.propose(SECRET).join();
        node.propose(1L).join();
      }
      Path other = data.resolve("groups/other");
      Path earlier = Files.createDirectories(other.resolve(".retired/replica-1"));
      Files.copy(other.resolve("segment-000000000001.log"), earlier.resolve("segment"));

      assertThat(terminal.ask(page, "erase")).isEqualTo(64);
      assertThat(terminal.ask(page, "erase", "--all")).as(terminal.err()).isEqualTo(1);

      assertThat(terminal.out())
          .contains("main: the members [1] have", "other: not erased: member 1 has earlier logs")
          .endsWith("not complete in other\n");
      assertThat(other.resolve("segment-000000000001.log")).doesNotExist();
      assertThat(Files.readString(earlier.resolve("segment"), ISO_8859_1)).contains("secret!!");
      assertThat(terminal.ask(page, "erase", "--all", "--set-aside", "--json")).isZero();
      assertThat(terminal.out()).startsWith("{\"complete\":true,\"groups\":{\"main\":{\"message\"");
      assertThat(other.resolve(".retired")).isEmptyDirectory();

      Path leftOut = Files.createDirectories(data.resolve("groups/audit/.retired/recovery-1"));
      assertThat(terminal.ask(page, "erase", "--group", "main")).isEqualTo(1);
      assertThat(terminal.ask(page, "erase", "--group", "main", "--set-aside")).isZero();
      assertThat(leftOut).doesNotExist();
    }
  }
}

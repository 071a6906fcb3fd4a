package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.cli.PaxosCommand;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;
import picocli.CommandLine;

/** Rules N13 and N14 with the options of the server, real sockets and real files. */
@Tag("full")
class EmptiedFirstMemberTest {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);
  private static final NettyOptions QUICK =
      NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build();
  private static final String WARNING = "runs with options that found a cluster";

  @TempDir private Path directory;
  private final String first = "1=127.0.0.1:" + Loopback.freePort();
  private final List<KvNode> nodes = new ArrayList<>();

  @AfterEach
  void close() {
    nodes.forEach(KvNode::close);
  }

  private static ServerOptions parse(Map<String, String> environment, String arguments)
      throws IOException {
    CommandLine line = KvServer.commandLine();
    line.parseArgs(("--data unused " + arguments).split(" ", 0));
    return line.<KvServer>getCommand().options(environment);
  }

  private KvNode start(String data, NettyOptions network, ServerOptions options)
      throws IOException {
    KvNode node =
        KvNode.start(
            options.members(),
            false,
            it ->
                options
                    .applyTo(it)
                    .log(
                        FileLog.in(
                            directory.resolve(data),
                            FileLogOptions.DEFAULT.withSegmentBytes(1 << 20)))
                    .transport(NettyTransport.create(network)));
    nodes.add(node);
    return node;
  }

  private KvNode startFirst(String data, NettyOptions network, String more) throws IOException {
    return start(data, network, parse(Map.of(), "--id 1 --members " + first + more));
  }

  private KvNode growToTwo() throws IOException {
    KvNode one = startFirst("real", QUICK, "");
    String address = "127.0.0.1:" + Loopback.freePort();
    start("two", QUICK, parse(Map.of(), "--id 2 --join-as " + address));
    assertThat(one.changeMembers(to -> to.add(2, address), MAX_WAIT)).succeedsWithin(MAX_WAIT);
    return one;
  }

  private static List<String> pagesOf(KvNode node) throws IOException {
    List<String> pages = new ArrayList<>();
    await().atMost(MAX_WAIT).until(() -> node.status().health().isReady());
    try (OperationsServer server = node.serveStatus(OperationsOptions.onPort(0))) {
      for (String path : List.of("/live", "/status", "/status.txt")) {
        try (InputStream in = server.page().resolve(path).toURL().openStream()) {
          pages.add(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return pages;
  }

  @Test
  void isWarnedThenStopsOnAnEmptyDirectoryAndServesOnItsOwn() throws IOException {
    KvNode one = growToTwo();
    assertThat(pagesOf(one)).allMatch(page -> page.contains(WARNING));
    assertThat(pagesOf(nodes.get(1))).noneMatch(page -> page.contains(WARNING));
    one.close();

    assertThatIOException()
        .isThrownBy(() -> startFirst("empty", NettyOptions.defaults(), ""))
        .withMessageContainingAll("node 2", "must not found a second cluster", "Mount its own");
    assertThatIOException()
        .isThrownBy(() -> startFirst("empty", QUICK, ""))
        .withMessageContaining("after an earlier start");
    assertThatIOException()
        .isThrownBy(() -> startFirst("empty", QUICK, " --existing"))
        .withMessageContaining("the log of node 1 is empty");
    assertThat(paxos("recover", directory.resolve("empty").toString()))
        .contains("was created on an empty volume");

    assertThat(pagesOf(startFirst("real", QUICK, " --existing")))
        .noneMatch(page -> page.contains(WARNING));
  }

  @Test
  void aRestoreThatIsRepeatedUnderTheSameNameDoesNotServe() throws IOException {
    Path backup = directory.resolve("backup");
    KvNode original = startFirst("original", QUICK, "");
    await().atMost(MAX_WAIT).until(() -> original.status().health().isReady());
    try (OperationsServer page = original.serveStatus(OperationsOptions.onPort(0).withChanges())) {
      assertThat(paxos("backup", backup.toString(), "--endpoint=" + page.page()))
          .doesNotContain("paxos:");
    }
    original.close();
    for (String data : List.of("restored", "again")) {
      paxos("restore", backup.toString(), "--to=" + directory.resolve(data), "--cluster=next");
    }
    String options =
        "--id 2 --cluster next --existing --members 2=127.0.0.1:" + Loopback.freePort();
    KvNode restored = start("restored", QUICK, parse(Map.of(), options));
    String address = "127.0.0.1:" + Loopback.freePort();
    start("three", QUICK, parse(Map.of(), "--id 3 --cluster next --join-as " + address));
    assertThat(restored.changeMembers(to -> to.add(3, address), MAX_WAIT)).succeedsWithin(MAX_WAIT);
    restored.close();

    assertThatIOException()
        .isThrownBy(() -> start("again", NettyOptions.defaults(), parse(Map.of(), options)))
        .withMessageContainingAll("node 3", "must not found a second cluster");
  }

  /** Runs the command, and returns its error output. */
  private static String paxos(String... arguments) {
    StringWriter errors = new StringWriter();
    Method factory = ReflectionSupport.findMethod(PaxosCommand.class, "commandLine").orElseThrow();
    ((CommandLine) ReflectionSupport.invokeMethod(factory, null))
        .setOut(new PrintWriter(new StringWriter()))
        .setErr(new PrintWriter(errors))
        .execute(arguments);
    return errors.toString();
  }

  @Test
  void aClusterThatHasNotGrownGetsNoWarning() throws IOException {
    assertThat(pagesOf(startFirst("new", QUICK, ""))).noneMatch(page -> page.contains(WARNING));
  }

  @Test
  void writesNothingWhereItExpectsAnExistingDirectory() throws IOException {
    Path mountPoint = Files.createDirectory(directory.resolve("mount"));

    for (String data : List.of("mount", "mount/missing")) {
      assertThatIOException()
          .isThrownBy(() -> startFirst(data, QUICK, " --existing"))
          .withMessageContainingAll(directory.resolve(data) + " contains no log", "is mounted");
    }

    assertThat(mountPoint).isEmptyDirectory();
  }

  @Test
  void theVariableForbidsFoundingButNotJoining() throws IOException {
    Map<String, String> never = Map.of("KV_BOOTSTRAP", "false");
    String founding = "--id 1 --members " + first;

    assertThatIOException()
        .isThrownBy(() -> start("one", QUICK, parse(never, founding)))
        .withMessageContainingAll("contains no log", "KV_BOOTSTRAP");
    start("two", QUICK, parse(never, "--id 2 --join-as 127.0.0.1:" + Loopback.freePort()));
    start("one", QUICK, parse(Map.of("KV_BOOTSTRAP", "true"), founding));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(Map.of("KV_BOOTSTRAP", "maybe"), founding))
        .withMessageContaining("true or false");
  }
}

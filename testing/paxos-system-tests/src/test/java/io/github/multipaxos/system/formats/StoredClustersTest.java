package io.github.multipaxos.system.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.KvSessions;
import io.github.multipaxos.examples.kv.store.KvStateMachine;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.TimeCommand;
import io.github.multipaxos.examples.kv.store.Update;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.register.WriteOnceRegister;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Starts nodes on the data directories and the backup that running nodes of earlier commits wrote.
 */
class StoredClustersTest {

  private static final PaxosConfig CONFIG =
      PaxosConfig.builder().operationTimeout(Duration.ofMinutes(1)).build();
  private static final FileLogOptions SMALL = FileLogOptions.DEFAULT.withSegmentBytes(64 << 10);
  private static final NettyOptions EAGER =
      NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build();
  private static final Blob VISITS = Blob.utf8("visits");

  @TempDir private Path directory;

  private final List<Node> running = new ArrayList<>();

  private record Node(
      PaxosNode<SessionCommand<KvCommand>, SessionReply<Reply>> paxos, KvStateMachine keys) {

    Reply apply(KvCommand command) {
      SessionReply<Reply> reply = paxos.propose(new SessionCommand.Plain<>(command)).join();
      return ((SessionReply.Applied<Reply>) reply).result();
    }

    Reply read(Query query) {
      Reply all =
          paxos.read(Consistency.LINEARIZABLE, at -> keys.answer(List.of(query), at)).join();
      return ((Reply.Array) all).elements().get(0);
    }
  }

  @AfterEach
  void stopAll() {
    running.forEach(node -> node.paxos().close());
    running.clear();
  }

  /** Node 4 has replaced node 3, and has fetched a snapshot. */
  @Test
  void aClusterContinuesWithAllItsData() throws IOException {
    unpack("cluster");
    ExpectedKeys expected = ExpectedKeys.read(directory.resolve("expected.json"), "directories");
    Members members = Loopback.members(4); // also node 3, or its recorded address might be dialled

    for (int start = 0; start < 2; start++) {
      start("fixture", 1, members, expected.written());
      start("fixture", 2, members, expected.written());
      start("fixture", 4, members, expected.written());
      for (Node node : running) {
        assertHasTheKeys(node, expected);
        assertThat(node.paxos().details().members().membership().voters())
            .containsExactly(NodeId.of(1), NodeId.of(2), NodeId.of(4));
      }
      assertKeepsTimesAndTheSession(running.get(2), expected);
      running.get(1).paxos().snapshot().join();
      stopAll();
    }

    start("fixture", 2, members, expected.written());
    Node joined = start("fixture", 4, members, expected.written());
    long visits = Long.parseLong(expected.values().get("visits"));
    assertThat(joined.apply(new Update.Add(VISITS, 1))).isEqualTo(Reply.of(visits + 1));
  }

  @Test
  void aBackupIsRestored() throws IOException {
    unpack("cluster");
    ExpectedKeys expected = ExpectedKeys.read(directory.resolve("expected.json"), "backup");

    paxos(0, "restore", path("fixture.backup"), "--to", path("n5"), "--cluster", "fixture-2");

    Members alone = Members.parse("5=127.0.0.1:" + Loopback.freePort());
    Node node = start("fixture-2", 5, alone, expected.written());
    assertHasTheKeys(node, expected);
    assertKeepsTimesAndTheSession(node, expected);
  }

  @Test
  void aRecoveryKnowsTheNamesThatTheClusterHad() throws IOException {
    unpack("cluster");
    unpack("origin");
    Files.move(directory.resolve("origin.txt"), directory.resolve("n1/origin.txt"));

    String errors =
        paxos(
            FileCommands.USAGE,
            "recover",
            path("n1"),
            "--accept-data-loss",
            "--to",
            path("n5"),
            "--cluster",
            "fixture-2");

    assertThat(errors).contains("was called fixture-2 before");
  }

  /** An upgraded cluster of two replicas and a witness. Node 2 stays down. */
  @Test
  void aWitnessVotes() throws IOException {
    unpack("witness");
    Members members = Loopback.members(3);

    Node replica = start("witnessed", 1, members, Instant.EPOCH);
    var witness =
        configure(PaxosNode.<Long, Long>witness(), "witnessed", 3, members, Instant.EPOCH)
            .joins()
            .start();
    try (witness) {
      assertThat(replica.apply(new Update.Add(Blob.utf8("total"), 1))).isEqualTo(Reply.of(821));
      assertThat(replica.read(new Query.Get(Blob.utf8("text"))))
          .isEqualTo(
              Reply.of(
                  IntStream.rangeClosed(1, 40)
                      .mapToObj(it -> (it + ",").repeat(1000))
                      .collect(Collectors.joining())));
      assertThat(witness.details().snapshotSlot()).isPositive();
    }

    ClusterConfiguration stored = replica.paxos().details().members();
    assertThat(stored.versions()).isEqualTo(new Versions(LevelRules.SERVED, 1));
    assertThat(stored.members().values())
        .extracting(ConfiguredMember::settings)
        .containsExactly(
            new VoterSettings(false, 1, 5), VoterSettings.DEFAULT, VoterSettings.WITNESS);
  }

  /**
   * The cluster has added the numbers 1 to 400, and was upgraded to level 4 after the first 100.
   * Only node 1 has a snapshot, and node 3 was stopped halfway.
   */
  @Test
  void aClusterContinuesWithBatchesOfBothForms() throws IOException {
    Sample.at("flat-log/directories/upgraded.zip").unpackInto(directory);
    Members members = Loopback.members(3);

    for (int id = 1; id <= 3; id++) {
      start("flat", id, members, Instant.EPOCH);
    }

    long total = 400 * 401 / 2;
    for (Node node : running) {
      assertThat(node.apply(new Update.Add(Blob.utf8("total"), 1))).isEqualTo(Reply.of(++total));
      assertThat(node.paxos().details().members().versions().level()).isEqualTo(LevelRules.SERVED);
    }
  }

  /** Some of the values are in a snapshot, the others in the log after it. */
  @Test
  void aRegisterKeepsItsDecisions() throws IOException {
    unpack("register");

    try (WriteOnceRegister<String> register =
        WriteOnceRegister.builder(Codec.strings())
            .cluster("register")
            .self(1)
            .members(Loopback.members(1))
            .config(CONFIG)
            .log(FileLog.in(directory.resolve("n1"), SMALL))
            .transport(NettyTransport.create(EAGER))
            .start()) {
      for (int i = 1; i <= 40; i++) {
        assertThat(register.decide("key " + i, "other").join())
            .isEqualTo(("value " + i).repeat(300));
      }
      assertThat(register.decide("key 41", "other").join()).isEqualTo("other");
    }
  }

  private static void assertHasTheKeys(Node node, ExpectedKeys expected) {
    List<String> keys = List.copyOf(expected.values().keySet());
    Reply found = node.read(new Query.GetMany(keys.stream().map(it -> blob(it)).toList()));

    assertThat(((Reply.Array) found).elements())
        .containsExactlyElementsOf(
            expected.values().values().stream().map(it -> new Reply.Bulk(blob(it))).toList());
    assertThat(node.read(new Query.Size())).isEqualTo(Reply.of(keys.size()));
  }

  private static void assertKeepsTimesAndTheSession(Node node, ExpectedKeys expected) {
    for (String key : expected.values().keySet()) {
      long left = ((Reply.Number) node.apply(new TimeCommand.TimeToLive(blob(key), 1000))).value();
      String end = expected.expires().get(key);
      if (end == null) {
        assertThat(left).as("the time to live of " + key).isEqualTo(-1);
      } else {
        assertThat(node.keys().timeMillis() / 1000 + left)
            .as("the end of " + key)
            .isCloseTo(Long.parseLong(end), within(60L)); // the client noted it by its own clock
      }
    }

    // A repeated command of the session gets its first answer, and is not applied again.
    long last = expected.results().size();
    var repeated =
        new SessionCommand.Exec<KvCommand>(
            SessionId.parse(expected.session()), last, 0, new Update.Add(VISITS, 1));
    long first = Long.parseLong(expected.results().get(Long.toString(last)));
    assertThat(node.paxos().propose(repeated).join())
        .isEqualTo(new SessionReply.Applied<>(Reply.of(first)));
  }

  private static Blob blob(String text) {
    return Blob.wrap(text.getBytes(ISO_8859_1));
  }

  private void unpack(String name) throws IOException {
    Sample.at("3bd5dd14/directories/" + name + ".zip").unpackInto(directory);
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }

  /** Starts a node whose clock stands still, so that nothing in the sample has expired. */
  private Node start(String cluster, int id, Members members, Instant now) throws IOException {
    KvStateMachine keys = new KvStateMachine();
    var builder = PaxosNode.builder(KvSessions.around(keys), KvSessions.codec());
    Node node = new Node(configure(builder, cluster, id, members, now).start(), keys);
    running.add(node);
    return node;
  }

  private <C, R> PaxosNode.Builder<C, R> configure(
      PaxosNode.Builder<C, R> builder, String cluster, int id, Members members, Instant now) {
    return builder
        .cluster(cluster)
        .self(id)
        .members(members)
        .wallClock(InstantSource.fixed(now))
        .config(CONFIG)
        .log(FileLog.in(directory.resolve("n" + id), SMALL))
        .transport(NettyTransport.create(EAGER));
  }

  /** Runs a command of {@code paxos}, and returns what it printed. */
  private static String paxos(int exitCode, String... arguments) {
    StringWriter printed = new StringWriter();
    CommandLine command =
        FileCommands.addTo(new CommandLine(CommandSpec.create()), Object::toString)
            .setOut(new PrintWriter(printed))
            .setErr(new PrintWriter(printed));
    assertThat(FileCommands.execute(command, arguments)).as("%s", printed).isEqualTo(exitCode);
    return printed.toString();
  }
}

package io.github.multipaxos.system.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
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
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.register.WriteOnceRegister;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Migrates data directories that commit 21edcbc wrote, and starts nodes with the result. */
class MigrationTest {

  private static final FileLogOptions SMALL = FileLogOptions.DEFAULT.withSegmentBytes(1 << 20);
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String LOSS = "--accept-data-loss";

  /** When the nodes of the cluster "shop" were killed. */
  private static final Instant KILLED = Instant.ofEpochMilli(1_798_247_873_541L);

  @TempDir private Path directory;
  private Path shop;
  private Path target;
  private String out = "";
  private String err = "";

  @BeforeEach
  void unpack() throws IOException {
    shop = Samples.unpack("shop", directory);
    target = directory.resolve("new");
  }

  private int paxos(Object... words) {
    StringWriter printed = new StringWriter();
    StringWriter errors = new StringWriter();
    CommandLine command =
        FileCommands.addTo(new CommandLine(CommandSpec.create().name("paxos")), Json::of)
            .setOut(new PrintWriter(printed, true))
            .setErr(new PrintWriter(errors, true));
    int code =
        FileCommands.execute(command, Stream.of(words).map(String::valueOf).toArray(String[]::new));
    out = printed.toString();
    err = errors.toString();
    return code;
  }

  /** Migrates the members whose ids are the digits of {@code nodes}. */
  private int migrate(Path cluster, String nodes, String... options) {
    List<Object> words = new ArrayList<>(List.of("migrate", "--to", target, "--cluster", "next"));
    nodes.chars().forEach(id -> words.add(cluster.resolve("n" + Character.toString(id))));
    words.addAll(List.of(options));
    return paxos(words.toArray());
  }

  private <C, R> PaxosNode<C, R> start(StateMachine<C, R> machine, Codec<C> codec, int id)
      throws IOException {
    return PaxosNode.builder(machine, codec)
        .cluster("next")
        .self(id)
        .members(id + "=a:1")
        .log(FileLog.in(target, SMALL))
        .transport(MemoryNetwork.threaded().newTransport())
        .start();
  }

  /** The migrated store, frozen at the replicated time of the last old command. */
  private record Store(SessionMachine<KvCommand, Reply> machine, Moment at) {

    Reply apply(KvCommand command) {
      return ((SessionReply.Applied<Reply>) machine.apply(new SessionCommand.Plain<>(command), at))
          .result();
    }

    String get(String key) {
      return String.valueOf(((Reply.Bulk) apply(new Query.Get(Blob.utf8(key)))).value());
    }

    /** Returns the last step that is present, and checks that all earlier ones are. */
    int steps() {
      int last = 0;
      for (int step = 1; step <= 110; step++) {
        String value = get("step:" + step);
        if (!value.equals("null")) {
          String digits = Integer.toString(10_000 + step).substring(1);
          assertThat(value).isEqualTo(digits.repeat(step <= 100 ? 500 : 1));
          assertThat(step).as("the step after " + last).isEqualTo(last + 1);
          last = step;
        }
      }
      return last;
    }
  }

  /** Replays the new directory. Nothing is proposed, because that would let the sessions expire. */
  private Store store() throws IOException {
    SessionMachine<KvCommand, Reply> machine = KvSessions.around(new KvStateMachine());
    Moment at;
    try (var node = start(machine, KvSessions.codec(), 4)) {
      at = node.read(Consistency.LINEARIZABLE, moment -> moment, PATIENCE).join();
    }
    return new Store(machine, at);
  }

  @ParameterizedTest
  @ValueSource(strings = {"31", "23"})
  void aMajorityKeepsValuesSessionsAndTimes(String nodes) throws IOException {
    SortedMap<Path, String> before = Samples.fingerprint(shop);

    assertThat(migrate(shop, nodes)).as(err).isZero();

    assertThat(out).contains("every acknowledged command is kept", "start node 4 of cluster next");
    assertThat(Samples.fingerprint(shop)).isEqualTo(before);
    Store store = store();
    assertThat(store.steps()).isEqualTo(110);
    assertThat(Instant.ofEpochMilli(store.at().timeMillis()))
        .isBetween(KILLED.minusSeconds(1), KILLED);
    for (String part : List.of("snapshot", "log")) {
      assertThat(store.get(part + ":text")).isEqualTo("ab");
      assertThat(store.get(part + ":deleted")).isEqualTo("null");
      assertThat(store.get(part + ":expired")).isEqualTo("1");
      Reply seconds = store.apply(new TimeCommand.TimeToLive(Blob.utf8(part + ":hour"), 1000));
      assertThat(((Reply.Number) seconds).value()).isBetween(3540L, 3600L);
    }
    assertThat(repeatVisit(store, "2-0")).isEqualTo(new SessionReply.Applied<>(Reply.of(1)));
    assertThat(repeatVisit(store, "116-0")).isEqualTo(new SessionReply.Applied<>(Reply.of(2)));
    assertThat(store.get("visits")).isEqualTo("2");
    assertThat(store.apply(new Query.Size())).isEqualTo(Reply.of(110 + 2 * 3 + 1));
  }

  private static SessionReply<Reply> repeatVisit(Store store, String session) {
    KvCommand visit = new Update.Add(Blob.utf8("visits"), 1);
    return store
        .machine()
        .apply(new SessionCommand.Exec<>(SessionId.parse(session), 1, 0, visit), store.at());
  }

  /** Both formats have the same ids of applied commands, and end with the application's bytes. */
  @Test
  void theSnapshotKeepsItsClockAndWhatWasApplied() throws IOException {
    String name = "snapshot-0000000000000000105.bin";
    byte[] old = Files.readAllBytes(shop.resolve("n1").resolve(name));
    int slotAt = 128 + 8;
    int appliedAt = slotAt + 3 * Long.BYTES + 2 + "[1, 2, 3]".length();
    int stateAt = appliedAt + 68; // after the count, and one range of ids for each of two nodes

    assertThat(migrate(shop, "12")).as(err).isZero();

    assertThat(Files.readAllBytes(target.resolve(name)))
        .containsSequence(Arrays.copyOfRange(old, slotAt, slotAt + 3 * Long.BYTES))
        .containsSequence(Arrays.copyOfRange(old, appliedAt, stateAt))
        .endsWith(Arrays.copyOfRange(old, stateAt, old.length));
  }

  @Test
  void theMigratedNodeGrowsIntoAClusterOfThree() throws IOException {
    assertThat(migrate(shop, "123")).as(err).isZero();
    MemoryNetwork network = MemoryNetwork.threaded();
    KvCommand visit = new Update.Add(Blob.utf8("visits"), 1);

    try (var fifth = kv(network, 5, directory.resolve("n5")).joins().start();
        var sixth = kv(network, 6, directory.resolve("n6")).joins().start();
        var first = kv(network, 4, target).start()) {
      // A change builds on the members that the node shows, which are current once it serves.
      first.read(Consistency.LINEARIZABLE, moment -> moment, PATIENCE).join();
      first.changeMembers(to -> to.add(5, "a:5").add(6, "a:6")).join();

      assertThat(fifth.propose(new SessionCommand.Plain<>(visit), PATIENCE).join())
          .isEqualTo(new SessionReply.Applied<>(Reply.of(3)));
      assertThat(sixth.propose(new SessionCommand.Plain<>(visit), PATIENCE).join())
          .isEqualTo(new SessionReply.Applied<>(Reply.of(4)));
    }
  }

  /** The second run must not put the old data in place of what the new cluster has written. */
  @Test
  void theCommandsOfTheManualChangeNothingTheSecondTime() throws IOException {
    List<String> commands =
        Files.readAllLines(Path.of("../..", "docs", "operate", "old-formats.md")).stream()
            .filter(it -> it.startsWith("    paxos "))
            .map(it -> it.substring("    paxos ".length()))
            .toList();
    KvCommand visit = new Update.Add(Blob.utf8("visits"), 1);

    for (int run = 0; run < 2; run++) {
      List<Integer> codes = new ArrayList<>();
      for (String command : commands) {
        codes.add(paxos(Stream.of(command.split(" ", -1)).map(this::local).toArray()));
      }

      assertThat(codes).as(err).containsExactly(0, run == 0 ? 0 : FileCommands.NO_FILE);
      try (var node = kv(MemoryNetwork.threaded(), 4, target).cluster("shop-2").start()) {
        assertThat(node.propose(new SessionCommand.Plain<>(visit), PATIENCE).join())
            .isEqualTo(new SessionReply.Applied<>(Reply.of(3 + run)));
      }
    }
  }

  /** Replaces a directory of the manual by that of the test. */
  private Object local(String word) {
    return word.matches("n[0-9]") ? shop.resolve(word) : word.startsWith("/var/") ? target : word;
  }

  private static PaxosNode.Builder<SessionCommand<KvCommand>, SessionReply<Reply>> kv(
      MemoryNetwork network, int id, Path data) {
    return PaxosNode.builder(KvSessions.around(new KvStateMachine()), KvSessions.codec())
        .cluster("next")
        .self(id)
        .members(id == 4 ? "4=a:4" : "4=a:4," + id + "=a:" + id)
        .log(FileLog.in(data, SMALL))
        .transport(network.newTransport());
  }

  private static final class Sum implements StateMachine<Long, Long> {
    private long total;

    @Override
    public Long apply(Long amount, Moment at) {
      total += amount;
      return total;
    }

    @Override
    public Snapshot snapshot() {
      long captured = total;
      return to -> new DataOutputStream(to).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = new DataInputStream(in).readLong();
    }
  }

  /** Without a snapshot, only the peers file tells who the voters are. */
  @ParameterizedTest
  @CsvSource({"counter, 23, 4, 820", "solo, 1, 2, 55"})
  void aLogWithoutASnapshotIsKeptWhole(String cluster, String nodes, int id, long total)
      throws IOException {
    assertThat(migrate(Samples.unpack(cluster, directory), nodes)).as(err).isZero();

    try (var node = start(new Sum(), Codec.longs(), id)) {
      assertThat(node.propose(1L, PATIENCE).join()).isEqualTo(total + 1);
    }
  }

  @Test
  void aNodeThatHasLostItsPeersFileIsNotTakenForTheOnlyMember() throws IOException {
    Path counter = Samples.unpack("counter", directory);
    Files.delete(counter.resolve("n1/peers"));

    assertThat(migrate(counter, "1", "--json")).isEqualTo(64);
    assertThat(out).contains("\"majority\":false");
    assertThat(migrate(counter, "13")).as(err).isZero();
  }

  private List<String> decidedKeys() throws IOException {
    Codec<String> text = Codec.of(it -> it.getBytes(UTF_8), it -> UTF_8.decode(it).toString());
    List<String> decided = new ArrayList<>();
    try (WriteOnceRegister<String> register =
        WriteOnceRegister.builder(text)
            .cluster("next")
            .self(2)
            .members("2=a:1")
            .log(FileLog.in(target, SMALL))
            .transport(MemoryNetwork.threaded().newTransport())
            .start()) {
      for (int i = 0; i < 50; i++) {
        if (register
            .decide("key-" + i, "late", PATIENCE)
            .join()
            .equals(("value-" + i).repeat(250))) {
          decided.add("key-" + i);
        }
      }
    }
    return decided;
  }

  @Test
  void aRegisterKeepsItsDecisions() throws IOException {
    assertThat(migrate(Samples.unpack("register", directory), "1")).as(err).isZero();

    assertThat(decidedKeys()).hasSize(50);
  }

  @Test
  void aTornWriteAtTheEndIsDropped() throws IOException {
    Path register = Samples.unpack("register", directory);
    List<Path> segments = Samples.segments(register.resolve("n1"));
    Path last = segments.get(segments.size() - 1);
    byte[] bytes = Files.readAllBytes(last);
    int nextSector = (new String(bytes, ISO_8859_1).indexOf("key-49") / 512 + 1) * 512;
    Arrays.fill(bytes, nextSector, bytes.length, (byte) 0);
    Files.write(last, bytes);
    assertThat(paxos("log", "verify", register.resolve("n1"))).isEqualTo(65);
    assertThat(out).contains("torn write");

    assertThat(migrate(register, "1")).as(err).isZero();

    assertThat(decidedKeys()).hasSize(49).doesNotContain("key-49");
  }

  @Test
  void aMinorityGivesAPrefixAfterAConfirmation() throws IOException {
    assertThat(migrate(shop, "3", "--json")).isEqualTo(64);
    assertThat(out).contains("\"missingVoters\":[1,2]", "\"complete\":false");
    assertThat(err).contains("not an intact majority", LOSS);
    assertThat(target).doesNotExist();

    assertThat(migrate(shop, "3", LOSS)).as(err).isZero();

    assertThat(out).containsPattern("may be lost +acknowledged commands after slot 115");
    assertThat(store().steps()).isEqualTo(105);
  }

  private void damage(String node, String text) throws IOException {
    int places = 0;
    for (Path segment : Samples.segments(shop.resolve(node))) {
      String content = Files.readString(segment, ISO_8859_1);
      places += content.contains(text) ? 1 : 0;
      Files.writeString(segment, content.replace(text, "?".repeat(text.length())), ISO_8859_1);
    }
    assertThat(places).isPositive();
  }

  @Test
  void membersMakeUpForEachOthersDamage() throws IOException {
    damage("n1", "step:103");
    damage("n2", "step:107");

    assertThat(migrate(shop, "12")).as(err).isZero();

    assertThat(out)
        .contains("damaged: " + shop.resolve("n2"), "every acknowledged command is kept");
    assertThat(store().steps()).isEqualTo(110);
  }

  /** The damaged frame also said that the slot before it is chosen. */
  @Test
  void aMajorityThatHasLostACommandEndsBeforeIt() throws IOException {
    damage("n1", "step:107");
    assertThat(paxos("log", "verify", shop.resolve("n1"))).isEqualTo(1);

    assertThat(migrate(shop, "13")).isEqualTo(64);
    assertThat(migrate(shop, "13", LOSS)).as(err).isZero();

    assertThat(out).containsPattern("left out +slots 126 to 129").contains("kept without proof");
    assertThat(store().steps()).isEqualTo(106);
  }

  @Test
  void aNodeNamesTheCommand() {
    assertThatThrownBy(() -> kv(MemoryNetwork.threaded(), 4, shop.resolve("n1")).start())
        .hasMessageContaining("paxos migrate")
        .hasMessageNotContaining("a later one");
    assertThat(migrate(shop, "12")).as(err).isZero();
  }

  @Test
  void theOtherCommandsFindNoDamageAndNameTheCommand() {
    Path old = shop.resolve("n3");

    assertThat(paxos("log", "verify", old)).isEqualTo(65);
    assertThat(out).startsWith("intact: 3 segments");
    assertThat(err).contains("paxos migrate");
    assertThat(paxos("log", "stat", old, "--json")).isEqualTo(65);
    assertThat(out).contains("\"damagedPlaces\":0", "\"needsMigration\":true");
    assertThat(paxos("log", "dump", old)).isEqualTo(65);
    assertThat(out).contains("slot=115").doesNotContain("damaged", "unreadable");
    assertThat(paxos("log", "dump", "--snapshots", old)).isEqualTo(65);
    assertThat(out).contains("slot 105").doesNotContain("damaged");
    assertThat(paxos("recover", old)).isEqualTo(65);
    assertThat(err).contains("paxos migrate").doesNotContain("damaged");
  }

  @Test
  void refusesWrongDirectoriesAndWritesNothing() throws IOException {
    Path one = shop.resolve("n1");
    Path other = Samples.unpack("counter", directory).resolve("n2");
    Path link = Files.createSymbolicLink(directory.resolve("link"), one);
    SortedMap<Path, String> before = Samples.fingerprint(directory);

    assertThat(migrate(shop, "11")).isEqualTo(66);
    assertThat(err).contains("two of the directories belong to node 1");
    assertThat(migrate(shop, "1", other.toString())).isEqualTo(66);
    assertThat(err).contains("cluster counter", "cluster shop");
    assertThat(migrate(shop, "14")).isEqualTo(66);
    assertThat(err).contains("n4 is not a directory");
    assertThat(paxos("migrate", shop)).isEqualTo(66);
    assertThat(err).contains("contains no log");
    assertThat(paxos("migrate", one, "--to", target)).isEqualTo(64);
    assertThat(paxos("migrate", one, "--to", target, "--cluster", "shop", LOSS)).isEqualTo(64);
    assertThat(err).contains("must be a new name");
    assertThat(paxos("migrate", one, "--to", link.resolve("new"), "--cluster", "b", LOSS))
        .isEqualTo(66);
    assertThat(err).contains("is inside " + one);
    assertThat(paxos("migrate", one, "--to", other, "--cluster", "b", LOSS)).isEqualTo(66);
    assertThat(err).contains(other + " exists already");
    assertThat(paxos("migrate", one, shop.resolve("n2"))).isZero();
    assertThat(out).contains("nothing was written", "take a snapshot before you migrate");

    assertThat(Samples.fingerprint(directory)).isEqualTo(before);
  }

  @Test
  void refusesADirectoryOfThisRelease() {
    assertThat(migrate(shop, "12")).as(err).isZero();

    assertThat(paxos("migrate", shop.resolve("n1"), target)).isEqualTo(65);
    assertThat(err).contains(target + " does not have the format of commit 21edcbc");
    assertThat(paxos("log", "verify", target)).as(out).isZero();
  }

  @Test
  void refusesTheDirectoryOfARunningNode() throws IOException {
    assumeThat(Path.of("/proc/locks")).isReadable();
    try (FileChannel file = FileChannel.open(shop.resolve("n2/lock"), StandardOpenOption.WRITE);
        FileLock lock = file.lock()) {
      assertThat(migrate(shop, "12")).isEqualTo(66);
      assertThat(lock.isValid()).isTrue();
    }
    assertThat(err).contains("n2 is in use by process");
    assertThat(target).doesNotExist();
  }
}

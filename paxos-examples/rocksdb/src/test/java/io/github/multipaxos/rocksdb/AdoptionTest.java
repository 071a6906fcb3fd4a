package io.github.multipaxos.rocksdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.files.FileEntry;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import picocli.CommandLine;

/** Follows backup.md with a database that RocksDB alone has written. */
@NeedsRocksDb
@Timeout(300)
class AdoptionTest {
  private static final Command INCREMENT = new Command.Add("n", 1);

  @TempDir Path directory;

  private final String firstAddress = "127.0.0.1:" + Loopback.freePort();
  private final String secondAddress = "127.0.0.1:" + Loopback.freePort();

  @Test
  void foundsABareCluster() throws Exception {
    check(machine -> PaxosNode.builder(machine, Command.CODEC), _ -> INCREMENT, 43);
  }

  @Test
  void foundsAClusterWithSessions() throws Exception {
    check(
        machine ->
            PaxosNode.builder(
                new SessionMachine<>(machine, Codec.longs(), SessionLimits.defaults()),
                SessionCommand.codec(Command.CODEC)),
        node -> {
          var opened = node.propose(new SessionCommand.Open<>(600_000)).join();
          SessionId session = ((SessionReply.Opened<Long>) opened).session();
          return new SessionCommand.Exec<>(session, 1, 0, INCREMENT);
        },
        41);
  }

  /** Proposes one increment of 40 three times: before a restart, after it, and on a new member. */
  private <C, R> void check(
      Function<RocksMachine, PaxosNode.Builder<C, R>> builder,
      Function<PaxosNode<C, R>, C> command,
      long expected)
      throws Exception {
    Path original = writeDatabase();
    List<FileEntry> before = contentOf(original);
    Path data = directory.resolve("meta");
    Function<RocksMachine, PaxosNode.Builder<C, R>> founder =
        builder.andThen(it -> it.cluster("meta").self(2).members("2=" + firstAddress).existing());

    followThePage();

    // A store with a copy of the files is neither believed nor erased.
    Files.createFile(FileTrees.place(data, "store/store.lock"));
    FileTrees.copy(original, Files.createDirectory(data.resolve("store/rocksdb")));
    try (RocksStore filled = new RocksStore(data.resolve("store"))) {
      RocksMachine machine = new RocksMachine(filled);
      assertThatThrownBy(() -> Replica.start(data, founder.apply(machine).diskState(filled)))
          .hasMessageContaining("files that this node has not written");
      assertThat(machine.count("n")).isEqualTo(40);
    }
    FileTrees.delete(data.resolve("store"));

    C increment;
    try (var first = Replica.start(data, founder)) {
      increment = command.apply(first.node());
      first.node().propose(increment).join();
    }
    try (var first = Replica.start(data, founder);
        var second =
            Replica.start(
                directory.resolve("second"),
                builder.andThen(it -> it.cluster("meta").joinsAs(3, secondAddress)))) {
      first.node().propose(increment).join();
      first.node().changeMembers(to -> to.add(3, secondAddress)).join();
      second.node().propose(increment).join();
      first.node().snapshot().join();

      assertThat(second.count()).isEqualTo(expected);
      assertThat(second.<byte[]>read(it -> it.value("k").orElseThrow())).containsExactly(7);
      assertThat(second.digest()).isEqualTo(first.digest());
    }
    assertThat(contentOf(original)).isEqualTo(before);
  }

  /** The value is in a table, and the counter only in the write-ahead log. */
  private Path writeDatabase() throws IOException, RocksDBException {
    Path path = Files.createDirectories(directory.resolve("old/db"));
    try (Options options = new Options().setCreateIfMissing(true);
        FlushOptions flush = new FlushOptions();
        RocksDB db = RocksDB.open(options, path.toString())) {
      db.put("value/k".getBytes(UTF_8), new byte[] {7});
      db.flush(flush);
      db.put("counter/n".getBytes(UTF_8), ByteBuffer.allocate(Long.BYTES).putLong(40).array());
    }
    return path;
  }

  private void followThePage() throws IOException {
    List<String> commands =
        Files.readAllLines(Path.of("../../docs/use/adopting.md")).stream()
            .map(String::strip)
            .filter(it -> it.matches("paxos \\w+ meta\\.backup .*"))
            .toList();
    assertThat(commands).hasSize(2);
    for (String command : commands) {
      String[] words =
          Stream.of(command.split(" ")).skip(1).map(this::placed).toArray(String[]::new);
      CommandLine paxos =
          FileCommands.addTo(
              new CommandLine(CommandLine.Model.CommandSpec.create()), String::valueOf);
      assertThat(paxos.execute(words)).as(command).isZero();
    }
  }

  private String placed(String word) {
    return word.contains("/") || word.contains(".")
        ? directory.resolve(word.replace("/var/lib/", "")).toString()
        : word;
  }

  private static List<FileEntry> contentOf(Path database) throws IOException {
    List<FileEntry> entries = new ArrayList<>();
    for (var file : FileTrees.filesIn(database).entrySet()) {
      entries.add(FileEntry.of(file.getKey(), file.getValue()));
    }
    return entries;
  }
}

package io.github.multipaxos.cli.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Host 1 is the only one left of three. Host 3 had a replica of orders in its second generation.
 */
@Tag("full")
class HostCommandsTest {

  private static final String WRITE = " --cluster new --accept-data-loss";

  @TempDir private Path directory;
  private final StringWriter output = new StringWriter();

  @BeforeEach
  void writeOldHost() throws IOException {
    replica("old", "shop", 3);
    replica("old/groups/orders", "shop.orders", 10_003);
  }

  private void replica(String path, String cluster, int third) throws IOException {
    try (FileLog log = FileLog.in(directory.resolve(path), CheckedLog.SMALL)) {
      Set<NodeId> voters = Set.of(NodeId.of(1), NodeId.of(2), NodeId.of(third));
      log.open(new ClusterId(cluster), NodeId.of(1), voters, record -> {}, (reason, cause) -> {});
      log.append(List.of(TestRecords.learnt(1, cluster), new LogRecord.ChosenThrough(1)), () -> {});
    }
  }

  /** Runs a command, in which a word that begins with a slash is a path in the test's directory. */
  private int run(String line) {
    CommandLine command =
        FileCommands.addTo(new CommandLine(CommandSpec.create().name("paxos")), String::valueOf)
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true));
    return FileCommands.execute(
        command,
        Stream.of(line.split(" ", -1))
            .map(it -> it.startsWith("/") ? directory.resolve(it.substring(1)).toString() : it)
            .toArray(String[]::new));
  }

  private void succeed(String line) {
    assertThat(run(line)).as("%s", output).isZero();
  }

  private String owner(String path) throws IOException {
    return SharedLogs.ownerOf(directory.resolve(path))
        .map(it -> it.cluster() + " " + it.node())
        .orElse("none");
  }

  @Test
  void recoverAllGroupsInOneGenerationAndContinueAfterAFailure() throws IOException {
    Path target = directory.resolve("new");
    Files.createDirectories(target.resolve("groups"));
    Files.createFile(target.resolve("groups/.unfinished"));
    Path obstacle = Files.createFile(target.resolve("groups/orders"));
    String all = "recover /old --all --host 1 --to /new" + WRITE;
    assertThat(run(all)).isEqualTo(FileCommands.NO_FILE);
    assertThatThrownBy(() -> SharedLogs.requireFinished(target)).hasMessageContaining("repeat");

    Files.delete(obstacle);
    succeed(all);

    SharedLogs.requireFinished(target);
    assertThat(owner("new")).isEqualTo("new 20001");
    assertThat(owner("new/groups/orders")).isEqualTo("new.orders 20001");
    assertThat(output.toString())
        .contains("id=1", "cluster=new", "in a fleet")
        .doesNotContain("generation");
  }

  @Test
  void recoverOneGroupBesideTheOthers() throws IOException {
    replica("old/groups/orders.unfinished", "shop.orders.unfinished", 3);
    Files.move(directory.resolve("old/groups/orders"), directory.resolve("moved"));

    succeed("recover /moved --group Orders --host 1 --to /old" + WRITE);

    assertThat(owner("old/groups/orders")).isEqualTo("new.orders 20001");
    assertThat(owner("old/groups/orders.unfinished")).isEqualTo("shop.orders.unfinished 1");
    assertThat(owner("old")).isEqualTo("shop 1");
    assertThat(output.toString())
        .contains("groups.orders.cluster=new.orders", "groups.orders.join=true")
        .doesNotContain("generation");
  }

  @Test
  void recoverMainBesideTheOthers() throws IOException {
    replica("new/groups/orders", "shop.orders", 3);

    succeed("recover /old --group main --host 2 --to /new" + WRITE);

    assertThat(owner("new")).isEqualTo("new 10002");
    assertThat(owner("new/groups/orders")).isEqualTo("shop.orders 1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/old --to /new | a main group and the group orders; add --all",
        "/old --all --to /new | add --host",
        "/old --group ../x --host 1 --to /new | is not the name of a group",
        "/old --group sales --host 1 --to /new | but without sales",
        "/old --all --host 10000 --to /new | 1 to 9999",
        "/old --all --host 1 --to /old/new | must stay as it is",
        "/old --group orders --host 1 --to /old | move this directory out",
        "/old --group main --host 1 --to /old | move all but 'groups' and 'host'",
        "/old/groups/orders --to /old | add --host and --group",
        "/old/groups/orders --host 1 --to /new | add --group"
      })
  void sayWhatToDoAndWriteNothing(String arguments, String advice) throws IOException {
    assertThat(run("recover " + arguments + WRITE)).isIn(FileCommands.USAGE, FileCommands.NO_FILE);

    assertThat(output.toString()).contains(advice);
    assertThat(directory.resolve("new")).doesNotExist();
    assertThat(owner("old/groups/orders")).isEqualTo("shop.orders 1");
  }

  @Test
  void leaveOutNoGroupThatLiesElsewhere() throws IOException {
    Files.createFile(Files.createDirectory(directory.resolve("old/host")).resolve("far.group"));

    assertThat(run("recover /old --all")).isEqualTo(FileCommands.NO_FILE);

    assertThat(output.toString()).contains("the host has run the group far");
  }

  @Test
  void inspectOneGroupAndNameTheOthers() {
    succeed("log verify /old");
    assertThat(output.toString()).contains("the group orders; only main is read");

    succeed("log stat /old --group orders");
    assertThat(output.toString()).contains("shop.orders");
  }
}

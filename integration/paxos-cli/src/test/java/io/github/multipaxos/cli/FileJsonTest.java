package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.Total;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The subcommands that work on files print JSON for scripts. */
class FileJsonTest {

  @TempDir private Path directory;
  private final Terminal terminal = new Terminal();
  private Path data;
  private Path backup;

  /** Writes the directory and the backup of a node that has applied two commands. */
  @BeforeEach
  void write() throws IOException {
    data = directory.resolve("data");
    backup = directory.resolve("shop.backup");
    try (PaxosNode<Long, Long> node =
            PaxosNode.builder(new Total(), Codec.longs())
                .cluster("shop")
                .self(1)
                .members("1=localhost:1")
                .log(FileLog.in(data, FileLogOptions.DEFAULT.withSegmentBytes(1 << 20)))
                .transport(MemoryNetwork.threaded().newTransport())
                .start();
        OperationsServer server =
            OperationsServer.start(node, OperationsOptions.onPort(0).withChanges())) {
      node.propose(5L).join();
      node.propose(6L).join();
      assertThat(terminal.ask(server, "backup", backup, "--json")).as(terminal.err()).isZero();
    }
  }

  private List<String> objects(int exitCode, Object... words) {
    assertThat(terminal.run(words)).as(terminal.err()).isEqualTo(exitCode);
    List<String> lines = terminal.out().lines().toList();
    assertThat(lines).isNotEmpty().allMatch(line -> line.startsWith("{") && line.endsWith("}"));
    return lines;
  }

  @Test
  void ofABackupThatWasTaken() throws IOException {
    assertThat(terminal.out())
        .contains("\"cluster\":\"shop\"", "\"file\":\"" + backup + "\"")
        .contains("\"bytes\":" + Files.size(backup));
  }

  @Test
  void ofAnIntactLog() {
    assertThat(objects(0, "log", "verify", data, "--json"))
        .singleElement()
        .asString()
        .startsWith("{\"intact\":true,\"cluster\":\"shop\",\"node\":1,")
        .contains("\"findings\":[]", "\"damagedPlaces\":0", "\"snapshots\":[{\"snapshot\":\"");
    assertThat(objects(0, "log", "stat", data, "--json"))
        .singleElement()
        .asString()
        .contains("\"voters\":[1]", "\"records\":{", "\"chosenSlot\":");
  }

  @Test
  void ofADamagedSnapshot() throws IOException {
    Path snapshot;
    try (var files = Files.list(data)) {
      snapshot = files.filter(it -> it.toString().contains("snapshot-")).findFirst().orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(snapshot);
    bytes[bytes.length - 1] ^= 1;
    Files.write(snapshot, bytes);

    assertThat(objects(1, "log", "verify", data, "--json"))
        .singleElement()
        .asString()
        .startsWith("{\"intact\":false,")
        .contains("\"findings\":[{\"finding\":\"damaged\",\"file\":\"" + snapshot + "\"")
        .contains("\"next\":\"");
    assertThat(objects(1, "log", "dump", data, "--snapshots", "--json")).hasSizeGreaterThan(1);
  }

  @Test
  void ofEachRecord() {
    assertThat(objects(0, "log", "dump", data, "--json", "--payload"))
        .hasSizeGreaterThan(2)
        .anyMatch(
            it ->
                it.contains("\"record\":\"voted\",\"slot\":")
                    && it.contains("\"payload\":\"0000000000000006\""));
  }

  @Test
  void ofABackupAndTheClusterCreatedFromIt() {
    assertThat(objects(0, "restore", backup, "--json"))
        .singleElement()
        .asString()
        .startsWith("{\"backup\":\"" + backup + "\",\"cluster\":\"shop\",\"node\":1,")
        .doesNotContain("created");
    Path target = directory.resolve("restored");
    assertThat(
            objects(0, "restore", backup, "--to", target, "--cluster", "shop-2", "--json").get(0))
        .contains("\"created\":{", "\"directory\":\"" + target, "\"cluster\":\"shop-2\"");
    assertThat(target).isDirectory();
  }

  @Test
  @Tag("full")
  void ofWhatIsLeftOfACluster() {
    assertThat(objects(66, "recover", data, "--json"))
        .singleElement()
        .asString()
        .startsWith("{\"directories\":[{\"directory\":\"" + data + "\",\"cluster\":\"shop\"")
        .contains("\"majority\":true,\"missingVoters\":[]");
    assertThat(terminal.err()).contains("these nodes are a majority");
  }
}

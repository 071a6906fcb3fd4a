package io.github.multipaxos.cli.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Backup;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs {@code restore --all} without a target, which verifies a backup. */
class BackupDirectoryTest {

  @TempDir private Path root;
  private Path saved;
  private Path list;

  @BeforeEach
  void saveTwoGroups() throws IOException {
    saved = Files.createDirectory(root.resolve("saved"));
    list = saved.resolve(BackupList.FILE);
    BackupList.of(List.of(), Map.of("main", save("main", 1), "orders", save("orders", 1)))
        .writeTo(saved);
  }

  private Backup save(String group, long slot) throws IOException {
    Backup backup =
        new Backup(new ClusterId("shop." + group), NodeId.of(1), slot, Instant.EPOCH, 0, 0);
    Files.write(saved.resolve(group + ".backup"), backup.header());
    return backup;
  }

  private String verify(int exitCode, String... more) {
    StringWriter output = new StringWriter();
    CommandLine command =
        FileCommands.addTo(new CommandLine(CommandSpec.create().name("paxos")), String::valueOf)
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true));
    String[] words =
        Stream.concat(Stream.of("restore", "--all", saved.toString()), Stream.of(more))
            .toArray(String[]::new);
    assertThat(FileCommands.execute(command, words)).as("%s", output).isEqualTo(exitCode);
    return output.toString();
  }

  private String refusal() {
    return verify(FileCommands.NO_FILE);
  }

  @ParameterizedTest
  @CsvSource({"orders.backup.gz", "orders (1).bak", "order.backup"})
  void refusesAMissingGroupUnlessItsLossIsAccepted(String renamed) throws IOException {
    Files.move(saved.resolve("orders.backup"), saved.resolve(renamed));

    assertThat(refusal()).contains("lacks the groups [orders]", "--without orders");
    assertThat(verify(0, "--without=Orders,order")).contains("main.backup").doesNotContain("order");
  }

  @Test
  void refusesAFileOfAnotherBackupOrGroup() throws IOException {
    save("orders", 2);
    assertThat(refusal()).contains("orders.backup is not the file that");

    save("orders", 1);
    save("stock", 1);
    assertThat(refusal()).contains("stock.backup is not in backup-list.txt");

    Files.delete(saved.resolve("main.backup"));
    Files.move(saved.resolve("stock.backup"), saved.resolve("main.backup"));
    assertThat(refusal()).contains("it is of the cluster shop.stock");
  }

  @Test
  void refusesAListThatIsCutAnywhereOrOfALaterRelease() throws IOException {
    String text = Files.readString(list);
    Files.delete(saved.resolve("orders.backup"));

    for (int length = 0; length < text.strip().length(); length++) {
      Files.writeString(list, text.substring(0, length));
      assertThat(refusal()).contains("backup-list.txt cannot be used");
    }
    Files.writeString(list, text.replace("format=1", "format=2"));
    assertThat(refusal()).contains("use the release that wrote it");
  }

  @Test
  void readsWhatWindowsHasMadeOfTheListAndTheNames() throws IOException {
    String text =
        Files.readString(list)
            .toUpperCase(Locale.ROOT)
            .replaceAll("=(.*)", " = \"$1\"")
            .replace("\n", " \r\n\r\n");
    Files.delete(list);
    Files.writeString(saved.resolve("BACKUP-LIST.TXT"), "\uFEFF" + text);
    Files.move(saved.resolve("orders.backup"), saved.resolve("Orders.BACKUP"));
    Files.createFile(saved.resolve("._main.backup"));

    assertThat(verify(0)).contains("main.backup", "Orders.BACKUP").doesNotContain("warning");
  }

  @Test
  void takesABackupWithoutAListUnlessItHasFailed() throws IOException {
    Files.delete(list);
    Files.createFile(saved.resolve("main.backup.sha256"));
    assertThat(verify(0)).contains("no groups but [main, orders]");

    Path killed = Files.createFile(saved.resolve("stock.backup.1.unfinished"));
    assertThat(refusal()).contains("lacks the groups [stock]");

    Files.delete(killed);
    saved = Files.move(saved, root.resolve("nightly.unfinished-123")).resolve(".");
    assertThat(refusal()).contains("a failed backup", "--without GROUP");
    verify(0, "--without=stock");
  }
}

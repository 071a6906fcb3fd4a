package io.github.multipaxos.cli;

import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Backup;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.node.state.BackupContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdoptCommandTest {

  @TempDir private Path store;
  @TempDir private Path other;
  @TempDir private Path output;
  private final Terminal terminal = new Terminal();

  @BeforeEach
  void fillTheStore() throws IOException {
    Files.createFile(store.resolve("LOCK"));
    Files.writeString(store.resolve("table"), "row".repeat(50_000));
    Files.writeString(FileTrees.place(store, "index/keys"), "keys");
  }

  private Path backup() {
    return output.resolve("meta.backup");
  }

  private void assertRefused(int exitCode, String message, Object... options) {
    List<Object> words = new ArrayList<>(List.of("adopt", backup()));
    words.addAll(List.of(options));
    assertThat(terminal.run(words.toArray())).as(terminal.err()).isEqualTo(exitCode);
    assertThat(terminal.err()).contains(message);
    assertThat(output).isEmptyDirectory();
  }

  @Test
  void writesTheFilesAndTheStreamIntoAnIntactBackup() throws IOException {
    Path stream = Files.writeString(other.resolve("stream"), "the heap");
    Files.writeString(FileTrees.place(store, "lost+found/1"), "of the volume");

    int exitCode = terminal.run("adopt", backup(), "--store", store, "--snapshot", stream);

    assertThat(exitCode).as(terminal.err()).isZero();
    assertThat(terminal.out()).contains("paxos restore " + backup());
    assertThat(output.toFile().list()).containsExactly("meta.backup");
    try (InputStream in = Files.newInputStream(backup())) {
      assertThat(Backup.readHeader(in)).isEqualTo(Backup.verify(backup()));
      InputStream rest = OpenedSnapshot.of(in).extractFiles(other);
      assertThat(BackupContent.readFrom(rest).timeMillis()).isZero();
      assertThat(rest).hasContent("the heap");
    }
    for (String name : List.of("LOCK", "table", "index/keys")) {
      assertThat(other.resolve(name)).hasSameBinaryContentAs(store.resolve(name));
    }
    assertThat(other.resolve("lost+found")).doesNotExist();
  }

  @Test
  void refusesASourceWithoutData() throws IOException {
    Path empty = Files.createFile(other.resolve("empty"));
    Path missing = other.resolve("missing");

    assertRefused(64, "give --store, --snapshot, or both");
    assertRefused(64, "no command version 0", "--store", store, "--command-version", 0);
    assertRefused(66, missing + " is not a directory", "--store", missing);
    assertRefused(66, other + " has no file with content", "--store", other);
    assertRefused(66, missing + " does not exist", "--snapshot", missing);
    assertRefused(66, "the snapshot has no bytes", "--snapshot", empty);
    assertRefused(66, "give the files of a store with --store", "--snapshot", store);
  }

  @Test
  void neitherReplacesAFileNorWritesIntoTheStore() throws IOException {
    Files.writeString(backup(), "precious");

    assertThat(terminal.run("adopt", backup(), "--store", store)).isEqualTo(66);
    assertThat(terminal.err()).containsOnlyOnce("exists already");
    assertThat(terminal.run("adopt", store.resolve("index/b"), "--store", store)).isEqualTo(66);
    assertThat(terminal.err()).contains("is inside the store");

    assertThat(backup()).hasContent("precious");
    assertThat(FileTrees.filesIn(store)).hasSize(3);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS) // where symbolic links need a privilege
  void refusesASymbolicLinkInTheStore() throws IOException {
    Files.createSymbolicLink(store.resolve("wal"), store.resolve("index"));

    assertRefused(66, "wal is not a regular file", "--store", store);
  }

  @Test
  void refusesAStoreThatIsOpen() throws IOException {
    try (FileChannel channel = FileChannel.open(store.resolve("LOCK"), WRITE);
        var _ = channel.lock()) {
      assertRefused(66, "LOCK is locked; stop the program", "--store", store);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"table", "new"})
  void refusesAStoreThatChanges(String name) {
    Snapshot meanwhile = out -> Files.writeString(store.resolve(name), "later");

    assertThatThrownBy(() -> PaxosNode.adopt(store, meanwhile, 1, backup()))
        .hasMessageContaining(name + " has changed while the store was read");
    assertThat(output).isEmptyDirectory();
  }

  @Test
  void letsASnapshotCloseItsStream() throws IOException {
    Snapshot closing =
        out -> {
          try (out) {
            out.write(7);
          }
        };

    assertThat(PaxosNode.adopt(null, closing, 1, backup())).isEqualTo(Backup.verify(backup()));
  }
}

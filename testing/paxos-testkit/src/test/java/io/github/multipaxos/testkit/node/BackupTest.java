package io.github.multipaxos.testkit.node;

import static io.github.multipaxos.testkit.node.Form.VIRTUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Backup;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.NodeId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTest implements Form.Repeated {

  @TempDir private Path directory;

  private Path file() {
    return directory.resolve("orders.backup");
  }

  @Test
  void isTakenOnAnyNodeAndContainsWhatWasAcknowledgedOnAnother() throws IOException {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(3).start()) {
      cluster.testMember(1).write();
      long written = cluster.testMember(1).node().details().appliedSlot();

      for (int id = 1; id <= 3; id++) {
        Path file = directory.resolve("node-" + id);
        long slot = cluster.testMember(id).node().backup(file).join();

        Backup backup = Backup.verify(file);
        assertThat(slot).isEqualTo(backup.slot()).isGreaterThanOrEqualTo(written);
        assertThat(backup.node()).isEqualTo(NodeId.of(id));
      }
    }
  }

  @Test
  void neverReplacesAFile() throws IOException {
    Files.writeString(file(), "precious");
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1).start()) {
      cluster.testMember(1).write();

      assertThatThrownBy(() -> cluster.testMember(1).node().backup(file()).join())
          .hasCauseInstanceOf(FileAlreadyExistsException.class)
          .hasMessageContaining("exists already");
    }
    assertThat(directory).isDirectoryContaining(file()::equals);
    assertThat(file()).hasContent("precious");
  }

  @Test
  void isRejectedByAClosedNode() {
    PaxosNode<?, ?> node;
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1).start()) {
      node = cluster.testMember(1).node();
    }

    assertThat(OperationResult.of(node.backup(file())))
        .isEqualTo(new OperationResult.Rejected(ErrorCodes.STOPPED));
    assertThat(file()).doesNotExist();
  }

  private byte[] backup() throws IOException {
    try (Cluster<Journal> cluster = on(VIRTUAL).quick(1).start()) {
      cluster.testMember(1).write();
      try (InputStream in = cluster.testMember(1).node().backup().join()) {
        return in.readAllBytes();
      }
    }
  }

  @Test
  void isSavedOnlyIfItIsCompleteAndIntact() throws IOException {
    byte[] backup = backup();
    for (int length = 0; length < backup.length; length++) {
      byte[] part = Arrays.copyOf(backup, length);
      assertThatThrownBy(() -> Backup.save(new ByteArrayInputStream(part), file()))
          .isInstanceOf(IOException.class);
    }
    for (int at = 0; at < backup.length; at++) {
      byte[] damaged = backup.clone();
      damaged[at] ^= 1;
      Path file = Files.write(directory.resolve("damaged"), damaged);
      assertThatThrownBy(() -> Backup.verify(file))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(file.toString());
      assertThatThrownBy(() -> Backup.save(new ByteArrayInputStream(damaged), file()))
          .isInstanceOf(IOException.class);
      Files.delete(file);
    }
    assertThat(directory).isEmptyDirectory();

    Backup saved = Backup.save(new ByteArrayInputStream(backup), file());

    assertThat(Backup.verify(file())).isEqualTo(saved);
    assertThat(file()).hasBinaryContent(backup);
  }

  @Test
  void saysWhatIsWrongWithAFile() throws IOException {
    byte[] backup = backup();

    assertThatThrownBy(() -> Backup.verify(file())).hasMessage(file() + " does not exist");
    Files.writeString(file(), "Dear reader");
    assertThatThrownBy(() -> Backup.verify(file()))
        .hasMessage("cannot restore from " + file() + ": it is not a backup of a cluster");
    Files.write(file(), Arrays.copyOf(backup, backup.length - 3));
    assertThatThrownBy(() -> Backup.verify(file()))
        .hasMessageContaining("it is incomplete: 3 of ")
        .hasMessageContaining("bytes are missing");
  }
}

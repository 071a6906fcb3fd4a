package io.github.multipaxos.log.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StagedDirectoryTest {

  private static final ClusterId CLUSTER = new ClusterId("shop-2");
  private static final NodeId NODE = NodeId.of(4);
  private static final String SEGMENT = "segment-000000000001.log";

  @TempDir private Path volume;

  @ParameterizedTest
  @ValueSource(strings = {"", "new"})
  void aFailureLeavesNothingBehind(String name) {
    NewCluster created = new NewCluster(CLUSTER, NODE, volume.resolve(name));
    NewCluster.HistorySource failing =
        log -> {
          throw new IOException("cannot read");
        };

    assertThatThrownBy(() -> created.write(failing, "", warning -> {})).hasMessage("cannot read");

    assertThat(volume).isEmptyDirectory();
  }

  /** The command was killed while it wrote the files, or after it had moved one of them up. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noNodeStartsAfterAKillAndTheCommandCanBeRepeated(boolean hasMoved) throws IOException {
    Path left = Files.createDirectory(StagedDirectory.pathFor(volume));
    Files.writeString(left.resolve("identity"), "first attempt");
    Files.writeString((hasMoved ? volume : left).resolve(SEGMENT), "first attempt");
    try (FileLog log = FileLog.in(volume, CheckedLog.SMALL)) {
      assertThatThrownBy(() -> log.open(CLUSTER, NODE, Set.of(NODE), it -> {}, (why, cause) -> {}))
          .hasMessageContaining("paxos.unfinished");
    }

    try (StagedDirectory staged = StagedDirectory.begin(volume, warning -> {})) {
      Files.writeString(staged.path().resolve("identity"), "second attempt");
      staged.publish();
    }

    assertThat(volume.toFile().list()).containsExactly("identity");
    assertThat(volume.resolve("identity")).hasContent("second attempt");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void letsOnlyTheOwnerReadItsFiles() throws IOException {
    try (StagedDirectory staged = StagedDirectory.begin(volume, warning -> {})) {
      assertThat(Files.getPosixFilePermissions(staged.path()))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
      Files.writeString(staged.path().resolve("identity"), "restored");
      staged.publish();
    }

    assertThat(Files.getPosixFilePermissions(volume.resolve("identity")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void isNotCreatedAgainOnceItIsDiscarded() throws IOException {
    StagedDirectory staged = StagedDirectory.begin(volume, warning -> {});
    staged.close();

    assertThatThrownBy(() -> staged.open(Files::createDirectories))
        .hasMessageStartingWith("interrupted");
    assertThat(volume).isEmptyDirectory();
  }

  @Test
  void deletesNoFileThatItHasNotWritten() throws IOException {
    Path segment = Files.writeString(volume.resolve(SEGMENT), "of a log that lost its identity");
    Path notes = Files.createDirectory(volume.resolve("new.unfinished")).resolve("notes.txt");
    Files.writeString(notes, "of somebody else");

    assertThatThrownBy(() -> StagedDirectory.begin(volume, warning -> {}))
        .hasMessageContaining("exists already");
    assertThatThrownBy(() -> StagedDirectory.begin(segment, warning -> {}))
        .hasMessageContaining("is not a directory");
    assertThatThrownBy(() -> StagedDirectory.begin(volume.resolve("new"), warning -> {}))
        .hasMessageContaining("notes.txt");

    assertThat(segment).exists();
    assertThat(notes).exists();
  }
}

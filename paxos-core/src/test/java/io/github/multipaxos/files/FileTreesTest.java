package io.github.multipaxos.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.DiskState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileTreesTest {

  @TempDir Path root;

  @Test
  void tellsMountsApartBeforeTheirDirectoriesExist() throws IOException {
    try (FileSystem other = FileSystems.newFileSystem(root.resolve("z"), Map.of("create", true))) {
      assertThat(FileTrees.areOnTwoMounts(root.resolve("a/b"), other.getPath("/c"))).isTrue();
      assertThat(FileTrees.areOnTwoMounts(root.resolve("a/b"), root)).isFalse();
    }
  }

  @Test
  void syncsWhatAStoreIsGivenButNotWhatCommandsWaitFor() throws IOException {
    Path work = Files.createDirectory(root.resolve("work"));
    Path events = root.resolve("events.jfr");
    try (FileSystem other = FileSystems.newFileSystem(root.resolve("z"), Map.of("create", true));
        Recording recording = new Recording()) {
      Path file = Files.writeString(other.getPath("file"), "content");
      ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
      snapshot.write(
          Manifest.of(List.of(FileEntry.of("extracted", file))).encode(Manifest.Form.WHOLE));
      Files.copy(file, snapshot);
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();

      FileTrees.fillWithoutSyncs(work, it -> DiskState.linkOrCopy(file, it.resolve("for-node")));
      DiskState.linkOrCopy(file, work.resolve("copied"));
      OpenedSnapshot.of(new ByteArrayInputStream(snapshot.toByteArray())).extractFiles(work);

      recording.dump(events);
    }

    assertThat(RecordingFile.readAllEvents(events))
        .map(it -> it.getString("path"))
        .filteredOn(it -> it != null && it.startsWith(work.toString()))
        .containsExactlyInAnyOrder(
            work.resolve("copied").toString(), work.resolve("extracted").toString());
  }
}

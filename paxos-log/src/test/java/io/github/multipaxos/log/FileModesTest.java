package io.github.multipaxos.log;

import static io.github.multipaxos.log.fixture.TestRecords.CLUSTER;
import static io.github.multipaxos.log.fixture.TestRecords.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its files have no modes")
class FileModesTest {

  private static final FileLogOptions OPTIONS = FileLogOptions.DEFAULT.withSegmentBytes(1 << 16);

  @TempDir Path root;

  private static void run(Path data) throws IOException {
    try (FileLog log = FileLog.in(data, OPTIONS)) {
      log.open(CLUSTER, NODE, Set.of(NODE), record -> {}, (reason, cause) -> {});
      log.facts().orElseThrow().put("kind", new byte[1]);
      try (SnapshotStore.Draft draft = log.snapshots().begin(1)) {
        draft.stream().write(1);
        draft.finish();
      }
    }
  }

  private static List<Path> below(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.skip(1).toList();
    }
  }

  private static boolean isShared(Path path) throws IOException {
    return !PosixFilePermissions.toString(Files.getPosixFilePermissions(path)).endsWith("------");
  }

  private static List<String> sharedBelow(Path directory) throws IOException {
    List<String> names = new ArrayList<>();
    for (Path path : below(directory)) {
      if (!Files.isSymbolicLink(path) && isShared(path)) {
        names.add(directory.relativize(path).toString());
      }
    }
    return names;
  }

  @Test
  void letsOnlyTheOwnerUseWhatALogCreates() throws IOException {
    run(root.resolve("new/data"));

    assertThat(below(root)).hasSizeGreaterThan(7);
    assertThat(sharedBelow(root)).isEmpty();
  }

  @Test
  void restrictsOldFilesButNoneOfOthers() throws IOException {
    Path data = root.resolve("data");
    run(data);
    for (String name :
        List.of(
            "origin.txt",
            ".retired/replica-3/identity",
            "earlier-store-1.work-1.files/rows",
            "lost+found/1",
            "notes.txt")) {
      Files.createFile(FileTrees.place(data, name));
    }
    Files.createSymbolicLink(data.resolve(".retired/link"), data.resolve("lost+found"));
    for (Path path : below(root)) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxrw-r--"));
    }

    run(data);

    assertThat(sharedBelow(root))
        .containsExactlyInAnyOrder(
            "data", "data/lost+found", "data/lost+found/1", "data/notes.txt");
  }
}

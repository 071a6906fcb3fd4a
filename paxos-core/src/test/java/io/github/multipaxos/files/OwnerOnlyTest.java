package io.github.multipaxos.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class OwnerOnlyTest {

  @TempDir Path root;

  private String modeOf(String name) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(name)));
  }

  @Test
  void worksOnAFileSystemWithoutModes() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(root.resolve("zip"), Map.of("create", true))) {
      Path directory = OwnerOnly.createDirectories(zip.getPath("/a/b"));

      assertThat(OwnerOnly.createFile(directory.resolve("file"))).exists();
      assertThat(OwnerOnly.restrictAll(directory)).isTrue();
    }
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void protectsTheDirectoryOfTables() throws IOException {
    TableFiles.create(root);

    assertThat(modeOf("tables")).isEqualTo("rwx------");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void protectsTheFilesThatComeOutOfASnapshot() throws IOException {
    FileEntry entry = FileEntry.of("sub/rows", Files.write(root.resolve("source"), new byte[1]));
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    snapshot.write(Manifest.of(List.of(entry)).encode(Manifest.Form.WHOLE));
    snapshot.write(0);

    OpenedSnapshot.of(new ByteArrayInputStream(snapshot.toByteArray())).extractFiles(root).close();

    assertThat(modeOf("sub")).isEqualTo("rwx------");
    assertThat(modeOf("sub/rows")).isEqualTo("rw-------");
  }
}

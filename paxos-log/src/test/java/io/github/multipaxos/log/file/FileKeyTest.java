package io.github.multipaxos.log.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileKeyTest {

  @TempDir Path directory;

  @Test
  void goesByTheNameWhereFilesHaveNoKeys() throws IOException {
    FileKey file = new FileKey(Files.createFile(directory.resolve("file")), null);
    assertThat(file.isGone()).isFalse();

    Files.delete(file.path());

    assertThat(file.isGone()).isTrue();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void takesNoOtherErrorForALoss() throws IOException {
    Path loop = directory.resolve("loop");

    assertThat(new FileKey(Files.createSymbolicLink(loop, loop), "key").isGone()).isFalse();
  }
}

package io.github.multipaxos.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryDirectoryTest {

  @TempDir private Path parent;

  @Test
  void deletesItsContents() throws IOException {
    try (TemporaryDirectory scratch = TemporaryDirectory.in(parent)) {
      Path inside = Files.createDirectories(scratch.path().resolve("a").resolve("b"));
      Files.writeString(inside.resolve("file"), "text");
    }

    assertThat(parent).isEmptyDirectory();
  }

  @Test
  void ignoresADirectoryThatIsAlreadyDeleted() throws IOException {
    try (TemporaryDirectory scratch = TemporaryDirectory.in(parent)) {
      TemporaryDirectory.remove(scratch.path());
    }

    assertThat(parent).isEmptyDirectory();
  }
}

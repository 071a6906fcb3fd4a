package io.github.multipaxos.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This release reads the data directories of all earlier ones. */
class EarlierReleasesTest {

  private static final Path DIRECTORIES = Path.of("src/test/resources/data-directories");

  @TempDir private Path directory;

  static List<Path> releases() throws IOException {
    try (Stream<Path> releases = Files.list(DIRECTORIES)) {
      return releases.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void continuesWithTheDataOfAnEarlierRelease(Path release) throws IOException {
    try (Stream<Path> files = Files.list(release)) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }

    for (int start = 0; start < 2; start++) {
      try (SmallDirectory opened = new SmallDirectory(directory)) {
        assertThat(opened.total()).isEqualTo(SmallDirectory.TOTAL + start);
        assertThat(opened.add(1)).isEqualTo(SmallDirectory.TOTAL + start + 1);
        assertThat(
                opened.node().details().members().members().get(NodeId.of(1)).settings().weight())
            .isEqualTo(SmallDirectory.VOTES);
        opened.node().snapshot().join();
      }
    }
  }
}

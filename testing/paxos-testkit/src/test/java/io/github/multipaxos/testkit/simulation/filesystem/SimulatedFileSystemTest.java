package io.github.multipaxos.testkit.simulation.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SimulatedFileSystemTest {

  private interface Steps {
    void run(Path mount) throws IOException;
  }

  /** Returns what power cuts after these steps can leave in two files. */
  private static Set<String> outcomes(Steps steps) throws IOException {
    Set<String> outcomes = new TreeSet<>();
    for (int seed = 0; seed < 60; seed++) {
      SimulatedFileSystem disks = new SimulatedFileSystem(new RandomSource(seed), "a");
      steps.run(disks.getPath("/a"));
      disks.losePower();
      outcomes.add(textOf(disks.getPath("/a/x")) + "," + textOf(disks.getPath("/a/d/y")));
    }
    return outcomes;
  }

  private static String textOf(Path file) throws IOException {
    return Files.exists(file) ? Files.readString(file) : "missing";
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  @Test
  void aSyncOfTheFileKeepsItsContentButNotItsName() throws IOException {
    assertThat(outcomes(mount -> sync(Files.writeString(mount.resolve("x"), "1"))))
        .containsExactly("1,missing", "missing,missing");
  }

  @Test
  void aSyncOfTheDirectoryKeepsTheNameButNotTheContent() throws IOException {
    assertThat(outcomes(mount -> sync(Files.writeString(mount.resolve("x"), "1").getParent())))
        .containsExactly(",missing", "1,missing");
  }

  @Test
  void aMoveBetweenDirectoriesIsAtomic() throws IOException {
    Steps move =
        mount -> {
          sync(Files.writeString(mount.resolve("x"), "1"));
          Files.createDirectory(mount.resolve("d"));
          sync(mount);
          Files.move(mount.resolve("x"), mount.resolve("d/y"));
        };

    assertThat(outcomes(move)).containsExactly("1,missing", "missing,1");
  }

  @Test
  void linksShareDamageAndSpaceAndStayOnTheirMount() throws IOException {
    SimulatedFileSystem disks = new SimulatedFileSystem(new RandomSource(1), "a", "b");
    Path file = Files.writeString(disks.getPath("/a/x"), "1");
    disks.fill(file, 0);
    Path link = Files.createLink(disks.getPath("/a/y"), file);

    disks.damage(file);

    assertThat(Files.readString(link)).isEqualTo("0");
    assertThatThrownBy(() -> Files.copy(file, disks.getPath("/a/z")))
        .hasMessage(SimulatedFileSystem.NO_SPACE);
    assertThatThrownBy(() -> Files.createLink(disks.getPath("/b/x"), file))
        .hasMessageContaining("cross-device");
  }
}

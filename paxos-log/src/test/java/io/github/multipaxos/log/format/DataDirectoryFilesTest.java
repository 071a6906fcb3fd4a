package io.github.multipaxos.log.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a log never touches files of other programs. */
class DataDirectoryFilesTest {

  private final SimulatedDirectory directory = new SimulatedDirectory();

  private void put(String... names) {
    for (String name : names) {
      directory.damage(name, name.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void aDirectoryOfOthersIsRefusedAndLeftAsItIs() {
    put("film.mkv.part", "letter.tmp", "snapshot-1.bin");
    List<String> before = directory.names();

    assertThatThrownBy(() -> new CheckedLog(directory).open())
        .isInstanceOf(IOException.class)
        .hasMessageContaining(
            "is not the data directory of a node: it contains film.mkv.part and 2 other files")
        .hasMessageEndingWith("Configure an empty directory, or one that does not exist yet");

    assertThat(directory.names()).isEqualTo(before);
  }

  @Test
  void theRootOfANewFileSystemIsTaken() throws IOException {
    put("lost+found", ".snapshot", ".DS_Store");

    new CheckedLog(directory).open();

    assertThat(directory.names()).contains("lost+found", ".snapshot", ".DS_Store", "identity");
  }

  @Test
  void theDirectoryOfAHostWithoutAMainGroupIsTaken() throws IOException {
    put("groups", "host");

    new CheckedLog(directory).open();

    assertThat(directory.names()).contains("groups", "identity");
  }

  @Test
  void aDirectoryThatWasBegunAndNotFinishedIsTaken() throws IOException {
    put("lock", "identity.tmp");

    new CheckedLog(directory).open();

    assertThat(directory.names()).contains("identity").doesNotContain("identity.tmp");
  }

  /** Its identity and its segments are lost: a new log would have forgotten promises and votes. */
  @ParameterizedTest
  @ValueSource(strings = {"peers", "snapshot-0000000000000000007.bin"})
  void theRemainsOfALogAreRefusedAndLeftAsTheyAre(String file) {
    put("lock", file);

    assertThatThrownBy(() -> new CheckedLog(directory).open())
        .hasMessageContaining("/simulated/identity is missing, but the directory contains " + file);

    assertThat(directory.names()).containsExactlyInAnyOrder("lock", file);
  }

  @Test
  void filesOfOthersBesideALogAreLeftAlone() throws IOException {
    new CheckedLog(directory).open();
    directory.killProcess();
    put(
        "letter.tmp",
        "film.mkv.part",
        "reserve-x.tmp",
        "snapshot-7.bin.tmp",
        "snapshot-7.bin.part");
    put("reserve-3.tmp", "next-1.tmp", "snapshot-0000000000000000007.bin.tmp");

    new CheckedLog(directory).open();

    assertThat(directory.names())
        .contains("letter.tmp", "film.mkv.part", "reserve-x.tmp")
        .contains("snapshot-7.bin.tmp", "snapshot-7.bin.part")
        .doesNotContain("reserve-3.tmp", "next-1.tmp", "snapshot-0000000000000000007.bin.tmp");
  }
}

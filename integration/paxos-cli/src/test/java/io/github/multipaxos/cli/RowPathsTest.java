package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.operations.text.OptionFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A key reaches the member as it was typed, or not at all. */
class RowPathsTest {

  @Test
  void aKeyIsNeverAFileOfOptions(@TempDir Path directory) throws IOException {
    String file = "@" + Files.writeString(directory.resolve("ann"), "bob");

    for (List<String> words :
        List.of(List.of("get", "users", file), List.of("scan", "users", "--from", "@@ann"))) {
      String[] quoted = PaxosCommand.quoteUsersWords(words.toArray(String[]::new));

      assertThat(OptionFiles.expand(List.of(quoted))).isEqualTo(words);
    }
  }

  @Test
  void aKeyThatTheLocaleHasDamagedIsRefused() {
    assertThatThrownBy(() -> RowPaths.path("users", "row", Map.of("key", "Ren\uFFFDe")))
        .hasMessageContaining("LC_ALL");
  }
}

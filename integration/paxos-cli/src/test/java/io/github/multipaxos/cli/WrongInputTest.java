package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives the subcommands that need no node what they cannot use. */
class WrongInputTest {

  @TempDir private Path scratch;

  private final Terminal terminal = new Terminal();

  @ParameterizedTest
  @ValueSource(strings = {"restore", "recover", "migrate", "log verify", "log dump", "log stat"})
  @Tag("full")
  void aWrongPathIsNoInternalError(String command) throws IOException {
    Path file = Files.writeString(scratch.resolve("file"), "text");
    for (Object wrong :
        List.of(
            scratch,
            file,
            file.resolve("below"),
            scratch.resolve("x".repeat(300)),
            "a\0b",
            "@" + scratch)) {
      List<Object> words = new ArrayList<>(List.of(command.split(" ", -1)));
      words.add(wrong);

      assertThat(terminal.run(words.toArray())).as("%s", words).isIn(64, 65, 66);
      assertThat(terminal.err().lines()).as("%s", words).hasSize(1);
    }
  }

  @Test
  void aBackupBelowAFileIsRefusedBeforeTheNodeIsAsked() throws IOException {
    Path file = Files.createFile(scratch.resolve("file"));

    assertThat(terminal.run("backup", file.resolve("backup"), "--endpoint", "[")).isEqualTo(66);
    assertThat(terminal.err()).contains("choose another directory");
  }

  @Test
  void readsAnOptionFileAsWindowsSavesIt() throws IOException {
    String text = "\uFEFFlog dump\r\n--from-slot=\"2,000\"\r\n--through-slot 1_000 dir\r\n";
    Path file = Files.writeString(scratch.resolve("options"), text);

    assertThat(terminal.run("@" + file)).isEqualTo(64);
    assertThat(terminal.err()).startsWith("--from-slot must not be above --through-slot");
  }

  @Test
  void namesAnOptionFileInAnotherEncoding() throws IOException {
    Path file = Files.writeString(scratch.resolve("options"), "log", StandardCharsets.UTF_16LE);

    assertThat(terminal.run("@" + file)).isEqualTo(66);
    assertThat(terminal.err()).startsWith(file + " is not text in UTF-8");
  }
}

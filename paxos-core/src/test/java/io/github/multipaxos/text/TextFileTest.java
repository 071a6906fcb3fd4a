package io.github.multipaxos.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads plain text and option files. */
class TextFileTest {

  @TempDir private Path scratch;

  @ParameterizedTest
  @CsvSource({
    "UTF-8, false",
    "UTF-8, true",
    "UTF-16LE, true",
    "UTF-16LE, false",
    "UTF-16BE, true",
    "UTF-16BE, false",
    "windows-1252, false"
  })
  void readsEveryEncodingAndLineBreak(String charset, boolean hasMark) throws IOException {
    String text = (hasMark ? "\uFEFF" : "") + "a\r\né\rb\n";
    Path file = Files.writeString(scratch.resolve("file"), text, Charset.forName(charset));

    assertThat(TextFile.read(file)).isEqualTo("a\né\nb\n");
  }

  @Test
  void namesWhatIsWrongWithAFile() throws IOException {
    Path binary = Files.write(scratch.resolve("binary"), new byte[] {1, 2, 0});
    Path large = Files.write(scratch.resolve("large"), new byte[(16 << 20) + 1]);

    assertRefused(scratch, "is a directory");
    assertRefused(scratch.resolve("missing"), "does not exist");
    assertRefused(binary, "is not a text file");
    assertRefused(large, "is larger than 16 MiB");
  }

  private static void assertRefused(Path file, String cause) {
    assertThatIOException()
        .isThrownBy(() -> TextFile.read(file))
        .withMessageStartingWith(file + " " + cause);
  }

  @Test
  void expandsOptionFiles() throws IOException {
    Path file = scratch.resolve("options");
    Files.writeString(
        file, "\uFEFF--id\u00A01 \\\r\n# a comment\r\n--data 'a b' C:\\d @@x '@" + file + "'");

    assertThat(OptionFiles.expand(List.of("@" + file, "@no-such-file", "@")))
        .containsExactly("--id", "1", "--data", "a b", "C:\\d", "@x", "@no-such-file", "@");
    assertThatIOException()
        .isThrownBy(() -> OptionFiles.expand(List.of("@no-such-file")))
        .withMessage("the option file 'no-such-file' does not exist or cannot be read");
  }
}

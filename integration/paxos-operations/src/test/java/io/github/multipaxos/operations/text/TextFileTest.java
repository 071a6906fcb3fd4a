package io.github.multipaxos.operations.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads plain text and option files. */
class TextFileTest {

  @TempDir private Path scratch;

  @ParameterizedTest
  @ValueSource(strings = {"a\né\nb\n", "\uFEFFa\r\né\rb\n", "\uFEFF\uFEFFa\n\uFEFFé\nb\r\n"})
  void readsUtf8WithMarksAndEveryLineBreak(String text) throws IOException {
    Path file = Files.writeString(scratch.resolve("file"), text);

    assertThat(TextFile.read(file)).isEqualTo("a\né\nb\n");
  }

  @ParameterizedTest
  @CsvSource({"UTF-16, a", "x-UTF-16LE-BOM, a", "UTF-16LE, a", "UTF-16BE, a", "windows-1252, é"})
  void everyReaderRefusesAnotherEncoding(Charset charset, String value) throws IOException {
    Path file = Files.writeString(scratch.resolve("file"), "p.data=" + value, charset);

    for (ThrowingCallable reader :
        List.<ThrowingCallable>of(
            () -> TextFile.read(file),
            () -> Settings.read(file, "p"),
            () -> Secret.fromFile(file),
            () -> OptionFiles.expand(List.of("@" + file)))) {
      assertThatIOException()
          .isThrownBy(reader)
          .withMessage(file + " is not text in UTF-8; convert it to that encoding");
    }
  }

  @Test
  void namesWhatIsWrongWithAFile() throws IOException {
    Path binary = Files.write(scratch.resolve("binary"), new byte[] {1, 2, 0});
    Path large = Files.write(scratch.resolve("large"), new byte[(16 << 20) + 1]);

    assertRefused(scratch, "is a directory");
    assertRefused(scratch.resolve("missing"), "does not exist");
    assertRefused(binary, "is not text in UTF-8");
    assertRefused(large, "is larger than 16 MiB");
  }

  private static void assertRefused(Path file, String cause) {
    assertThatIOException()
        .isThrownBy(() -> TextFile.read(file))
        .withMessageStartingWith(file + " " + cause);
  }

  @Test
  void takesQuotesAfterTheEqualsSignOfAnOption() throws IOException {
    Path file = scratch.resolve("options");
    Files.writeString(file, "--data=\"/a b\"\n--set tick='1 s' --id= --join 'a=' 'b' c=");

    assertThat(OptionFiles.expand(List.of("@" + file)))
        .containsExactly("--data=/a b", "--set", "tick=1 s", "--id=", "--join", "a=", "b", "c=");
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

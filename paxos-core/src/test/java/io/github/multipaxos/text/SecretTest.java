package io.github.multipaxos.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretTest {

  private static final String PASSWORD = " costs 12 € in Köln";
  private static final String MARK = Character.toString(0xFEFF);

  @TempDir private Path directory;

  private Secret fromFile(String text, Charset encoding) throws IOException {
    return Secret.fromFile(Files.writeString(directory.resolve("password"), text, encoding));
  }

  @Test
  void readsEverySourceInTheSameWay() throws IOException {
    for (String end : List.of("", "\n", "\r\n", "\r", "\n\n")) {
      for (String text : List.of(PASSWORD + end, MARK + PASSWORD + end)) {
        Secret variable = Secret.from(null, "NAME", Map.of("NAME", text)).orElseThrow();
        assertThat(List.of(Secret.of(text), variable, fromFile(text, UTF_8)))
            .extracting(Secret::reveal)
            .containsOnly(PASSWORD);
      }
    }
    assertThat(fromFile("Bonn \nsecond line", UTF_8).reveal()).isEqualTo("Bonn");
    assertThat(Secret.from(null, "NAME", Map.of())).isEmpty();
  }

  @Test
  void refusesToGuessAnEncoding() {
    assertThatThrownBy(() -> fromFile("Köln", ISO_8859_1))
        .hasMessageContaining("not text in UTF-8");
    assertThatThrownBy(() -> fromFile("Bo\0nn", UTF_8)).hasMessageContaining("not text in UTF-8");
    Map<String, String> lossy = Map.of("NEVER_SET", "K" + Character.toString(0xFFFD) + "ln");
    assertThatThrownBy(() -> Secret.from(null, "NEVER_SET", lossy))
        .hasMessageContaining("NEVER_SET cannot be decoded");
  }

  @Test
  void matchesThePasswordOrItsWholeVariable() {
    Secret secret = Secret.of("right \n");

    assertThat(List.of("right", "right ", "right \n"))
        .allMatch(it -> secret.matches(it.getBytes(UTF_8)));
    assertThat(List.of("", " ", " right", "right\nx"))
        .noneMatch(it -> secret.matches(it.getBytes(UTF_8)));
    assertThat(Secret.of("a\nsecond line").matches(new byte[] {'a'})).isFalse();
    assertThat(Secret.of("\n").matches(new byte[0])).isFalse();
    assertThat(Secret.of(" ").matches(new byte[] {' '})).isFalse();
  }

  @Test
  void staysOutOfTexts() {
    assertThat(Secret.of("hunter2").toString()).doesNotContain("hunter2");
    assertThatThrownBy(() -> Secret.fromFile(Path.of("hunter2")))
        .hasMessage("the password file does not exist or cannot be reached; check its path")
        .hasNoCause();
    assertThatThrownBy(() -> Secret.fromFile(directory.resolve("missing")))
        .hasMessageContaining("missing does not exist");
  }

  @Test
  void removesPasswordsFromMessagesAboutArguments() {
    for (String message :
        List.of(
            "Unknown options: '--password', 'hunter2'",
            "Unknown option: '--requirepass=hunter2'",
            "Unknown options: '-a', 'it's hunter2'",
            "Unmatched argument at index 1: 'KV_PASSWORD=hunter2'",
            "Unmatched argument at index 1: 'https://me:hunter2@host:8081'",
            "Unmatched argument at index 1: 'me:hunter2@host:8081'")) {
      assertThat(Secret.removeFrom(message)).startsWith("Un").doesNotContain("hunter2");
    }
    String harmless = "Missing required parameter for option '--password-file' (FILE)";
    assertThat(Secret.removeFrom(harmless)).isEqualTo(harmless);
  }
}

package io.github.multipaxos.system.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of {@code docs/reference} that a test generates from the code. */
final class Page {

  static final Path ROOT = Path.of("../..");

  private final String name;
  private final String source;
  private final StringBuilder text = new StringBuilder();

  /**
   * @param source says what to edit in place of the page
   */
  Page(String name, String title, String source) {
    this.name = "docs/reference/" + name;
    this.source = source;
    text.append("# ").append(title).append('\n');
    add("<!-- Generated. Edit " + source + ", and run .ci/reference. -->");
  }

  /** Adds a paragraph, a heading or another block. */
  Page add(String block) {
    text.append('\n').append(block.stripTrailing()).append('\n');
    return this;
  }

  void table(String... columns) {
    text.append('\n');
    row(columns);
    text.append("|---".repeat(columns.length)).append("|\n");
  }

  void row(String... cells) {
    for (String cell : cells) {
      text.append("| ").append(cell.replace("|", "\\|")).append(cell.isEmpty() ? "" : " ");
    }
    text.append("|\n");
  }

  static String code(Object text) {
    return "`" + text + "`";
  }

  /** Turns the description of a meter or an event into a sentence. */
  static String sentence(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
  }

  /** Fails if the committed page differs. With {@code -Dreference.write=true}, replaces it. */
  void check() throws IOException {
    Path file = ROOT.resolve(name);
    if (Boolean.getBoolean("reference.write")) {
      Files.writeString(file, text);
    }
    assertThat(file)
        .as(
            "%s is generated from %s. Run .ci/reference, or this test with -Dreference.write=true,"
                + " and commit the page",
            name, source)
        .usingCharset("UTF-8")
        .hasContent(text.toString());
  }
}

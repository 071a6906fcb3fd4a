package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The code blocks under one heading of the manual. A test must take all of them, in order. */
final class Section implements AutoCloseable {

  private static final Pattern BLOCK_OR_HEADING =
      Pattern.compile("(?ms)^( *)```(\\w+)\n(.*?)^ *```|^#+ ([^\n]*)");

  private record Block(String language, String text) {}

  private final Deque<Block> blocks = new ArrayDeque<>();

  Section(String page, String heading) throws IOException {
    boolean isInside = false;
    for (MatchResult it : partsOf(page)) {
      if (it.group(4) != null) {
        isInside = it.group(4).equals(heading);
      } else if (isInside) {
        blocks.add(new Block(it.group(2), textOf(it)));
      }
    }
    assertThat(blocks).as("the blocks of %s in %s", heading, page).isNotEmpty();
  }

  /** Returns the blocks of a whole page that are in this language. */
  static List<String> blocks(String page, String language) throws IOException {
    return partsOf(page).stream()
        .filter(it -> language.equals(it.group(2)))
        .map(Section::textOf)
        .toList();
  }

  private static List<MatchResult> partsOf(String page) throws IOException {
    String text = Files.readString(Path.of("../..", "docs", page)).replace("\r\n", "\n");
    return BLOCK_OR_HEADING.matcher(text).results().toList();
  }

  private static String textOf(MatchResult block) {
    return block.group(3).replaceAll("(?m)^" + block.group(1), "");
  }

  /** Returns the next block, which must be in this language. */
  String next(String language) {
    Block block = blocks.remove();
    assertThat(block.language()).as(block.text()).isEqualTo(language);
    return block.text();
  }

  /** Checks that the output has each line of the next block, whatever its larger numbers are. */
  void expect(String output) {
    for (String line : next("text").lines().toList()) {
      String pattern = Pattern.quote(line).replaceAll("\\d{2,}", "\\\\E\\\\d+\\\\Q");
      assertThat(output).containsPattern(pattern);
    }
  }

  @Override
  public void close() {
    assertThat(blocks).as("the blocks that nothing has run").isEmpty();
  }
}

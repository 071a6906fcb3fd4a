package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the links between the pages, and the pages that the code names, lead somewhere. */
class LinksTest {

  private static final Path ROOT = Path.of("..");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s#:]*)(?:#([^)\\s]*))?\\)");
  private static final Pattern NAMED_PAGE =
      Pattern.compile("\\b(docs/[\\w/-]+\\.md)(?:#([\\w-]+))?");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*?) *$");

  @Test
  void everyLinkOfAPageHasItsTarget() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages()) {
      broken.addAll(brokenLinks(page));
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void everyPageThatTheCodeNamesExists() {
    List<String> broken = new ArrayList<>();
    for (Path source : Sources.ofAllModules(Sources.MAIN)) {
      NAMED_PAGE
          .matcher(Sources.read(source))
          .results()
          .filter(it -> !exists(ROOT.resolve(it.group(1)), it.group(2)))
          .forEach(it -> broken.add(source + ": " + it.group()));
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void findsAMissingPageAndAMissingHeading(@TempDir Path folder) throws IOException {
    Path page =
        Files.writeString(
            folder.resolve("a.md"),
            "# The `paxos` command\n[1](#the-paxos-command) [2](a.md#other) [3](b.md)\n");

    assertThat(brokenLinks(page)).containsExactly(page + ": ](a.md#other)", page + ": ](b.md)");
  }

  static List<Path> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
        Stream<Path> github = Files.walk(ROOT.resolve(".github"))) {
      Stream<Path> readmes =
          Stream.concat(Stream.of(ROOT, ROOT.resolve("deploy")), Sources.modules().stream())
              .map(it -> it.resolve("README.md"));
      return Stream.concat(Stream.concat(docs, github), readmes)
          .filter(it -> it.toString().endsWith(".md") && Files.exists(it))
          .toList();
    }
  }

  private static List<String> brokenLinks(Path page) {
    return LINK.matcher(prose(page))
        .results()
        .filter(it -> !exists(target(page, it), it.group(2)))
        .map(it -> page + ": " + it.group())
        .toList();
  }

  private static Path target(Path page, MatchResult link) {
    return link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
  }

  private static boolean exists(Path file, String anchor) {
    return Files.exists(file)
        && (anchor == null
            || (file.toString().endsWith(".java") && anchor.matches("L\\d+")) // see WalkthroughTest
            || HEADING.matcher(prose(file)).results().anyMatch(it -> anchorOf(it).equals(anchor)));
  }

  private static String prose(Path page) {
    return CODE_BLOCK.matcher(Sources.read(page)).replaceAll("");
  }

  /** Returns the anchor that GitHub gives to a heading. */
  private static String anchorOf(MatchResult heading) {
    return heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
  }
}

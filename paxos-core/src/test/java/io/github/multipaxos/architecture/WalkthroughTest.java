package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the methods and constants that the pages on the internals name are there, and that
 * the links of this module's README lead to the lines that declare their methods.
 */
class WalkthroughTest {

  private static final Pattern MEMBER = Pattern.compile("`([A-Z][a-z]\\w*)\\.([a-z]\\w*|[A-Z_]+)`");
  private static final Path README = Path.of("README.md");
  private static final List<Path> PAGES =
      Stream.concat(
              Stream.of(README),
              Stream.of("architecture.md", "releases.md", "hosts.md")
                  .map(Path.of("..", "docs", "internals")::resolve))
          .toList();

  /** A link to a line. The groups are its text and its file. */
  private static final Pattern LINE_LINK = Pattern.compile("\\[([^]]*)]\\(([^)#]*)#L\\d+\\)");

  private static Map<String, String> sources() {
    Map<String, String> sources = new HashMap<>();
    for (Path file : Sources.ofAllModules(Sources.MAIN)) {
      String name = file.getFileName().toString().replace(".java", "");
      sources.merge(name, Sources.read(file), String::concat);
    }
    return sources;
  }

  @Test
  void namesMethodsAndConstantsThatExist() {
    Map<String, String> sources = sources();
    TreeSet<String> named = new TreeSet<>();
    TreeSet<String> missing = new TreeSet<>();
    for (Path page : PAGES) {
      Matcher matcher = MEMBER.matcher(Sources.read(page));
      while (matcher.find()) {
        String source = sources.getOrDefault(matcher.group(1), "");
        boolean isThere =
            Pattern.compile("\\b" + matcher.group(2) + "(\\(|,\\R| =)").matcher(source).find();
        (isThere ? named : missing).add(matcher.group(1) + "." + matcher.group(2));
      }
    }

    assertThat(missing).isEmpty();
    assertThat(named).isNotEmpty();
  }

  @Test
  void linksToTheLinesThatDeclareItsMethods() throws IOException {
    String page = Sources.read(README);
    String corrected =
        LINE_LINK
            .matcher(page)
            .replaceAll(it -> "[$1]($2#L" + declarationOf(it.group(1), Path.of(it.group(2))) + ")");

    assertThat(page).containsPattern(LINE_LINK);
    if (!corrected.equals(page)) {
      Files.writeString(Path.of("target", "README.md"), corrected);
      throw new AssertionError(
          "a method that the README links to has moved; to correct the links, run:"
              + " cp paxos-core/target/README.md paxos-core/README.md");
    }
  }

  /** Returns the number of the line that declares the method that the text of a link names. */
  private static int declarationOf(String text, Path file) {
    Matcher member = MEMBER.matcher(text);
    if (!member.matches() || !file.endsWith(member.group(1) + ".java")) {
      throw new AssertionError(text + " must be `Class.method` of " + file);
    }
    Pattern declaration = Pattern.compile("  [\\w@][^=(]* " + member.group(2) + "\\(.*");
    List<String> lines = Sources.read(file).lines().toList();
    int[] found =
        IntStream.range(0, lines.size())
            .filter(it -> declaration.matcher(lines.get(it)).matches())
            .toArray();
    assertThat(found).as("the declarations of %s", text).hasSize(1);
    return found[0] + 1;
  }
}

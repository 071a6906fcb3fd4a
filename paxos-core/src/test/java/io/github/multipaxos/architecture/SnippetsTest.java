package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that every snippet of a page is compiled or run. A comment before the snippet names either
 * the file of which it is an excerpt, or the test that reads it from the page.
 */
class SnippetsTest {

  private static final Path ROOT = Path.of("..");
  private static final Set<String> NOT_CODE = Set.of("text", "mermaid");
  private static final Pattern SNIPPET =
      Pattern.compile(
          "(?ms)(?:<!-- (from|run by): (\\S+) -->\\s*)?^ *```(\\w*)[^\\n]*\\n(.*?)^ *```");
  private static final Pattern OMISSION = Pattern.compile("(?m)^ *(//|#|--) (\\.\\.\\.|…).*$");

  private final List<Path> tests =
      Stream.of(
              Sources.ofAllModules(Sources.TEST),
              Sources.of(ROOT.resolve("testing/paxos-system-tests/frameworks/transactions/src")))
          .flatMap(List::stream)
          .toList();

  @Test
  void everySnippetIsCompiledOrRun() throws IOException {
    List<String> faults = new ArrayList<>();
    for (Path page : LinksTest.pages()) {
      faults.addAll(faultsOf(page, ROOT));
    }
    assertThat(String.join("\n", faults)).isEmpty();
  }

  @Test
  void findsASnippetThatNothingChecks(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("A.java"), "class A {\n  int a;\n  int b;\n  int c;\n}\n");
    Path page =
        Files.writeString(
            folder.resolve("unread.md"),
            """
            <!-- from: A.java -->
            ```java
            int a;
            // ...
            int c;
            ```
            ```text
            output
            ```
            <!-- from: A.java -->
            ```java
            int a;
            int c;
            ```
            <!-- run by: LinksTest -->
            ```sh
            one
            ```
            ```sh
            two
            ```
            """);

    assertThat(faultsOf(page, folder))
        .containsExactly(
            page + ": `int a;` is no excerpt of A.java",
            page + ": `one` is not read by a test LinksTest, which would name unread.md",
            page + ": `two` needs <!-- from: FILE --> or <!-- run by: TEST --> before it");
  }

  private List<String> faultsOf(Path page, Path root) {
    List<String> faults = new ArrayList<>();
    for (MatchResult snippet : SNIPPET.matcher(Sources.read(page)).results().toList()) {
      String firstLine = snippet.group(4).strip().lines().findFirst().orElse("");
      faultOf(snippet, page, root)
          .ifPresent(it -> faults.add(page + ": `" + firstLine + "` " + it));
    }
    return faults;
  }

  private Optional<String> faultOf(MatchResult snippet, Path page, Path root) {
    String language = snippet.group(3);
    String source = snippet.group(2);
    if (language.isEmpty()) {
      return Optional.of("needs a language, which is `text` for output");
    } else if (source == null) {
      return NOT_CODE.contains(language)
          ? Optional.empty()
          : Optional.of("needs <!-- from: FILE --> or <!-- run by: TEST --> before it");
    } else if (snippet.group(1).equals("from")) {
      return isExcerpt(snippet.group(4), root.resolve(source))
          ? Optional.empty()
          : Optional.of("is no excerpt of " + source);
    }
    String name = page.getFileName().toString();
    return tests.stream()
            .anyMatch(it -> it.endsWith(source + ".java") && Sources.read(it).contains(name))
        ? Optional.empty()
        : Optional.of("is not read by a test " + source + ", which would name " + name);
  }

  /** Ignores white space, because the formatter breaks lines elsewhere than a page does. */
  private static boolean isExcerpt(String snippet, Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    String text = withoutSpace(Sources.read(file));
    int position = 0;
    for (String part : OMISSION.split(snippet, -1)) {
      String wanted = withoutSpace(part);
      int found = text.indexOf(wanted, position);
      if (found < 0) {
        return false;
      }
      position = found + wanted.length();
    }
    return true;
  }

  private static String withoutSpace(String text) {
    return text.replaceAll("\\s+", "");
  }
}

package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that the methods and constants that the pages on the internals name are there. */
class WalkthroughTest {

  private static final Pattern MEMBER = Pattern.compile("`([A-Z][a-z]\\w*)\\.([a-z]\\w*|[A-Z_]+)`");
  private static final List<String> PAGES =
      List.of("architecture.md", "comparing-states.md", "names.md", "hosts.md");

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
    for (String page : PAGES) {
      Matcher matcher = MEMBER.matcher(Sources.read(Path.of("..", "docs", "internals", page)));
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
}

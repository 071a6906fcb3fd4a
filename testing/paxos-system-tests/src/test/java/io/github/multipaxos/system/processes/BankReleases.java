package io.github.multipaxos.system.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Compiles the tutorial's bank, with the changes that the page "Upgrading" makes to it. */
public final class BankReleases {

  private static final Pattern CLASS = Pattern.compile("(?m)^class (\\w+)");

  /** The last change, which the Javadoc of {@code Service.withVersions} describes. */
  private static final String FEE_QUERY =
      """
      +import io.github.multipaxos.client.Service;
       import io.github.multipaxos.replica.TableMachine;
       // ...
         sealed interface Request {}
      +
      +  record Fee() implements Request, Query<State, Long> {
      +    public Long readFrom(State state, Moment at) { return 1L; }
      +  }
      +
      +  public Service<Request, Object, Object> service() {
      +    return super.service().withVersions(request -> request instanceof Fee ? 2 : 1);
      +  }
      """;

  private BankReleases() {}

  /** Returns the changes of the bank, each of which builds on those before it. */
  static List<String> changes() throws IOException {
    List<String> changes = new ArrayList<>(Section.blocks("operate/upgrading.md", "diff"));
    changes.add(FEE_QUERY);
    return changes;
  }

  /** Compiles the tutorial's programs with so many changes, and with further classes. */
  static Path compile(Path directory, int changes, String... further) throws IOException {
    List<String> sources = new ArrayList<>(Section.blocks("use/tutorial.md", "java"));
    sources.removeIf(it -> it.contains("@Test"));
    for (String diff : changes().subList(0, changes)) {
      sources.set(0, patch(sources.get(0), diff));
    }
    sources.addAll(List.of(further));
    Files.createDirectories(directory);
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
    for (String source : sources) {
      String name = CLASS.matcher(source).results().findFirst().orElseThrow().group(1);
      arguments.add(Files.writeString(directory.resolve(name + ".java"), source).toString());
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int failed =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));
    assertThat(failed).as(errors.toString(UTF_8)).isZero();
    return directory;
  }

  /** Applies a diff whose parts are separated by a comment. White space does not matter. */
  public static String patch(String source, String diff) {
    String result = source;
    for (String part : diff.split("(?m)^ // \\.\\.\\.\n", -1)) {
      String old =
          Stream.of(without(part, "+").strip().split("\\s+", -1))
              .map(Pattern::quote)
              .collect(joining("\\s+"));
      Matcher place = Pattern.compile(old).matcher(result);
      assertThat(place.results().count()).as("the places in the bank for%n%s", part).isOne();
      result = place.replaceFirst(Matcher.quoteReplacement(without(part, "-")));
    }
    return result;
  }

  private static String without(String diff, String mark) {
    return diff.lines()
        .filter(it -> !it.startsWith(mark))
        .map(it -> it.substring(1))
        .collect(joining("\n"));
  }
}

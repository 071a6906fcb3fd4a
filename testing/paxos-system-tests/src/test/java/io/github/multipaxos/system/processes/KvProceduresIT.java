package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the procedures for operators on real processes of kv-server, whose nodes have no host. It
 * then runs them again on the cluster that they have left, so that leftovers of the first run show.
 */
@Tag("full")
class KvProceduresIT {

  private static final Path SCRIPT = Path.of("src", "test", "resources", "kv-procedures.txt");

  /** The members with which a procedure begins, unless it starts the first one itself. */
  private static final String FIRST =
      " --members 1=host-a:7001,2=host-b:7001,3=host-c:7001 --status-port 8081 --status-changes";

  /** These procedures do not lead from three voters to three voters, so nobody can repeat them. */
  private static final Set<String> ONLY_ONCE =
      Set.of(
          "## Grow from one member to three and five",
          "## Two data centres and a third place",
          "## Two data centres and a witness");

  @TempDir private Path directory;

  /** Returns the commands of each section. */
  private static Map<String, List<String>> procedures() throws IOException {
    Map<String, List<String>> procedures = new LinkedHashMap<>();
    String heading = "";
    for (String line : Files.readAllLines(SCRIPT)) {
      if (line.startsWith("## ")) {
        heading = line;
      } else if (!line.isEmpty()) {
        procedures.computeIfAbsent(heading, it -> new ArrayList<>()).add(line);
      }
    }
    return procedures;
  }

  static Set<String> headings() throws IOException {
    return procedures().keySet();
  }

  @ParameterizedTest
  @MethodSource("headings")
  void losesNothingInTheProcedure(String heading) throws IOException {
    List<String> commands = procedures().get(heading);
    try (PageHosts hosts = new PageHosts(directory)) {
      if (!commands.get(0).contains("kv-server --id 1 ")) {
        hosts.execute(
            List.of(
                "host-a$ kv-server --id 1 --data /data/kv" + FIRST,
                "host-b$ kv-server --id 2 --data /data/kv" + FIRST,
                "host-c$ kv-server --id 3 --data /data/kv" + FIRST));
        hosts.requireEverything();
      }

      hosts.execute(commands);

      hosts.requireEverything();
      if (!ONLY_ONCE.contains(heading)) {
        SortedMap<Integer, String> members = hosts.running();
        assertThat(members).hasSize(3);

        hosts.execute(commands.stream().map(it -> again(it, members)).toList());

        hosts.requireEverything();
      }
    }
  }

  /**
   * Adapts a line as an operator would for a second run. The present members take the places of 1
   * to 3, new ones get the next ids and other hosts, and numbered names count up. All other paths
   * stay the same.
   */
  private static String again(String line, SortedMap<Integer, String> members) {
    List<Integer> ids = List.copyOf(members.keySet());
    String counted =
        replace(line, "(?<=(shop|kv)-)[0-9]", it -> String.valueOf(Integer.parseInt(it) + 1));
    String renumbered =
        replace(
            counted,
            "(?<=[ ,])[0-9](?=[ =]|$)",
            it -> {
              int id = Integer.parseInt(it);
              return String.valueOf(id <= 3 ? ids.get(id - 1) : members.lastKey() + id - 3);
            });
    return replace(
        renumbered,
        "host-[a-z]",
        it -> {
          int place = it.charAt("host-".length()) - 'a';
          return place < 3 ? members.get(ids.get(place)) : "host-" + (char) ('k' + place);
        });
  }

  private static String replace(String text, String pattern, UnaryOperator<String> replacement) {
    return Pattern.compile(pattern).matcher(text).replaceAll(it -> replacement.apply(it.group()));
  }
}

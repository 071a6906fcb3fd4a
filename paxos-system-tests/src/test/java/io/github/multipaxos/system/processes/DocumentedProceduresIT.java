package io.github.multipaxos.system.processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the commands of every procedure for operators on real processes. */
@Tag("full")
class DocumentedProceduresIT {

  private static final List<Path> PAGES =
      List.of(
          Path.of("..", "docs", "operate", "members.md"),
          Path.of("..", "docs", "operate", "backup.md"));

  /** The members with which a procedure begins, unless it starts the first one itself. */
  private static final String FIRST = " --members 1=host-a:7001,2=host-b:7001,3=host-c:7001";

  @TempDir private Path directory;

  /** Returns the commands of each section that has some. */
  private static Map<String, List<String>> procedures() throws IOException {
    Map<String, List<String>> procedures = new LinkedHashMap<>();
    String heading = "";
    boolean isBlock = false;
    boolean isCommand = false;
    List<String> lines = new ArrayList<>();
    for (Path page : PAGES) {
      lines.addAll(Files.readAllLines(page));
    }
    for (String line : lines) {
      if (line.startsWith("```")) {
        isBlock = !isBlock;
        isCommand = isBlock && line.equals("```");
      } else if (isCommand) {
        procedures.computeIfAbsent(heading, it -> new ArrayList<>()).add(line);
      } else if (line.startsWith("#")) {
        heading = line;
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
      if (!commands.get(0).contains("--id 1 ")) {
        hosts.execute(
            List.of(
                "host-a$ kv-server --id 1 --data /data/kv" + FIRST,
                "host-b$ kv-server --id 2 --data /data/kv" + FIRST,
                "host-c$ kv-server --id 3 --data /data/kv" + FIRST));
        hosts.requireEverything();
      }

      hosts.execute(commands);

      hosts.requireEverything();
    }
  }
}

package io.github.multipaxos.examples.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.examples.outbox.OutboxExample;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;

/** Lets a shell expand the commands on the pages of the examples, and gives them to the parsers. */
@DisabledOnOs(OS.WINDOWS)
class ExampleCommandsIT {

  private static final String README = "paxos-examples/README.md";

  /** Each function prints its call as one line, with tabs between the words. */
  private static final String FUNCTIONS =
      """
      show() { line=$(printf '%s\\t' "$@"); echo "$line"; }
      java() { show "$@"; }
      paxos() { show -jar paxos.jar "$@"; }
      redis-cli() { show redis-cli "$@"; }
      psql() { :; }
      helm() { :; }
      ls() { echo driver.jar; }
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({README + ", 10", "docs/operate/coordination-server.md, 6"})
  void theProgramsAcceptTheirArguments(String page, int count) throws Exception {
    List<List<String>> calls =
        callsOf(page).stream().filter(it -> !it.get(0).equals("redis-cli")).toList();

    assertThat(calls).hasSize(count);
    for (List<String> call : calls) {
      int program = call.contains("-jar") ? call.indexOf("-jar") + 1 : call.indexOf("-cp") + 2;
      String[] arguments = call.subList(program + 1, call.size()).toArray(String[]::new);
      if (arguments.length == 0) {
        assertThat(Class.forName(call.get(program)).getMethod("main", String[].class)).isNotNull();
      } else {
        assertThat(parserOf(call.get(program)).parseArgs(arguments).unmatched()).isEmpty();
      }
    }
  }

  @Test
  void aServerAnswersTheCommandsOfRedisCli() throws Exception {
    List<String> replies = new ArrayList<>();
    List<List<String>> calls = callsOf(README);
    try (var cluster = new LocalCluster(directory, 1, Duration.ofSeconds(30))) {
      cluster.start(1);
      try (Jedis jedis = cluster.connect(1)) {
        for (List<String> call : calls) {
          if (call.get(0).equals("redis-cli")) {
            var words = call.stream().dropWhile(it -> !it.matches("[A-Z]+")).toList();
            String[] arguments = words.stream().skip(1).toArray(String[]::new);
            Object reply = jedis.sendCommand(() -> words.get(0).getBytes(UTF_8), arguments);
            replies.add(new String((byte[]) reply, UTF_8));
          }
        }
      }
    }

    assertThat(replies).containsExactly("OK", "hello", "hello");
  }

  private static CommandLine parserOf(String program) throws ReflectiveOperationException {
    return switch (program.substring(program.lastIndexOf('/') + 1)) {
      case "kv-server.jar" -> KvServer.commandLine();
      case "paxos.jar" -> commandLineOf("cli.PaxosCommand");
      case "coordination-server.jar" -> commandLineOf("server.coordination.CoordinationServer");
      default -> {
        assertThat(program).isEqualTo(OutboxExample.class.getName());
        yield new CommandLine(OutboxExample.class);
      }
    };
  }

  private static CommandLine commandLineOf(String type) throws ReflectiveOperationException {
    Method method = Class.forName("io.github.multipaxos." + type).getDeclaredMethod("commandLine");
    method.setAccessible(true);
    return (CommandLine) method.invoke(null);
  }

  private List<List<String>> callsOf(String page) throws IOException, InterruptedException {
    StringBuilder script = new StringBuilder(FUNCTIONS);
    Pattern.compile("(?s)```sh\\n(.*?)```")
        .matcher(Files.readString(Path.of("..", page)))
        .results()
        .forEach(it -> script.append(it.group(1)).append("wait\n"));
    Process shell =
        new ProcessBuilder("bash", "-euc", script.toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    return output.lines().map(it -> List.of(it.strip().split("\t", -1))).toList();
  }
}

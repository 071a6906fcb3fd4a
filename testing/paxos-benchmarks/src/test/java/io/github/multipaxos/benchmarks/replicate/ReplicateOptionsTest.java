package io.github.multipaxos.benchmarks.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.Benchmarks;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ReplicateOptionsTest {

  private static final int BAD_OPTIONS = 2;

  @TempDir private Path directory;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int execute(String... arguments) {
    CommandLine line = Benchmarks.commandLine();
    line.setOut(new PrintWriter(out));
    line.setErr(new PrintWriter(err));
    return line.execute(arguments);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --nodes 4                       | --nodes must be 3, 5 or 7, was 4
          --systems limit,zab             | unknown system 'zab'; this build supports
          --systems paxos,paxos           | --systems contains a duplicate
          --payload 0                     | --payload must be 1 to 1048576 bytes, was 0
          --payload x                     | 'x' is not an int
          --window 16,0                   | --window must be 1 to 1048576, was 0
          --window 1048576 --payload 1024 | exceeds 256 MiB in flight
          --seconds 0                     | --seconds must be more than 0 and at most 3600
          --warmup -1                     | --warmup must be 0 to 600 seconds
          --settle -1                     | --settle must be 0 to 600 seconds
          --loads 128x1,128               | such as 128x16, was '128'
          --loads 128x0                   | window must be 1 to 1048576, was 0
          --loads 128x1 --window 4        | --loads replaces --payload and --window
          --state -1                      | --state must be 0 or more MiB, was -1
          --state 1 --keep-log            | omit one of them
          --repeat 0                      | --repeat must be 1 to 1000, was 0
          --reads 101                     | --reads must be 0 to 100 per cent, was 101
          --durability disk               | expected fsync or none, was 'disk'
          --from above                    | expected leader or follower, was 'above'
          --kill-leader                   | add --from follower
          --kill-leader --in-one-jvm      | --kill-leader requires one process per replica
          --slow-follower tired           | expected behind or stopped, was 'tired'
          --slow-follower                 | Missing required parameter
          --slow-follower behind --in-one-jvm | --slow-follower requires one process per replica
          --slow-follower stopped --kill-leader --from follower | leave no majority
          --systems paxos --chart c.svg   | --chart shows results relative to limit
          --cold --warmup 5               | omit --warmup, --settle and --slow-follower
          --cold --chart c.svg            | with --cold, use --csv
          --baseline src/main             | is no file; name the benchmarks.jar
          --baseline nowhere              | --baseline nowhere is no file
          --baseline . --systems limit    | --baseline is compared with paxos
          --fast                          | Unknown option: '--fast'
          """)
  void rejectsInvalidOptionsWithOneLine(String arguments, String message) {
    String[] words = ("replicate --directory " + directory + " " + arguments).split(" ");

    assertThat(execute(words)).isEqualTo(BAD_OPTIONS);

    assertThat(err.toString()).startsWith("benchmarks replicate: ").contains(message);
    assertThat(err.toString().strip()).doesNotContain("\n");
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "replicate --help", "replica --help", "locks --help"})
  void printsHelpForEveryCommand(String arguments) {
    assertThat(execute(arguments.split(" "))).isZero();

    assertThat(out.toString()).startsWith("Usage: benchmarks").contains("--help");
  }

  @Test
  void rejectsAMissingCommand() {
    assertThat(execute()).isEqualTo(BAD_OPTIONS);

    assertThat(err.toString())
        .startsWith("benchmarks: missing command; use replicate, locks, commit, groups,");
  }
}

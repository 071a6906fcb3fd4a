package io.github.multipaxos.benchmarks.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.benchmarks.Benchmarks;
import io.github.multipaxos.benchmarks.line.Commands;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.PostgresProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceCommandTest {

  private static final String BRIEFLY =
      "--warmup=0.01 --settle=0 --seconds=0.3 --repeat=1 --window=4 --connections=2,4 --segments=2";
  private static final String RATE = " \\| +[0-9]+ \\| +[1-9][0-9,]* \\|.*";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir(factory = Reachable.class)
  private Path directory;

  /** As root, PostgreSQL runs as nobody, who may be unable to enter the directory of the build. */
  static final class Reachable implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
        throws IOException {
      return PostgresProcess.isRoot()
          ? Files.createTempDirectory(Path.of("/tmp"), "service")
          : Files.createTempDirectory("service");
    }
  }

  private int run(ServiceCommand command, String words) {
    List<String> args = new ArrayList<>(List.of(words.split(" ")));
    args.add("--jvm=" + String.join(" ", Jvm.smallOptions(256)));
    args.add("--directory=" + directory);
    return Commands.parserOf(command)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    "--seconds=NaN, --seconds must be",
    "--window=0, --window must be 1 to 4096",
    "--connections=2049, --connections must be 1 to 2048",
    "--requests=write, --requests must be among [transfer",
    "--http --window=4 --requests=lease, --requests must be among",
    "--baseline-only=read:16, --baseline-only needs --baseline",
    "--baseline=. --baseline-only=read:17, --baseline-only must be among [transfer:16",
    "--retention=31d, --retention must be 1ms to 30d",
    "--retention=soon, --retention: ",
    "--baseline=. --retention=1m, always have the default of --retention",
    "--warmup=-1, --warmup must be 0 to 600",
    "--repeat=0, --repeat must be 1 to 1000",
    "--baseline=src/main/resources, is no file; name the benchmarks.jar"
  })
  void refusesABadOption(String words, String message) {
    assertThat(run(new ServiceCommand(), words)).isEqualTo(2);
    assertThat(err.toString()).contains(message);
  }

  @Test
  void printsItsHelp() {
    int code = Benchmarks.commandLine().setOut(new PrintWriter(out)).execute("service", "--help");

    assertThat(code).isZero();
    assertThat(out.toString()).contains("--baseline", "--connections", "8,16,32,64,128,256");
  }

  @Tag("full")
  @Timeout(value = 10, unit = TimeUnit.MINUTES) // it starts five JVMs
  @Test
  void comparesCallsOverHttpWithTheRemoteClient() {
    int code = run(new ServiceCommand(), BRIEFLY + " --http");

    assertThat(code).as(err.toString()).isZero();
    assertThat(rows("HTTP, remote *" + RATE)).hasSize(3);
    assertThat(out.toString())
        .contains("HTTP gets of this")
        .containsPattern("all 3 copies of paxos are right after [1-9][0-9,]* transfers; 0 more");
  }

  @Tag("full")
  @Timeout(value = 10, unit = TimeUnit.MINUTES) // it starts four or five JVMs
  @Test
  void measuresBothSidesAndLeavesNoFiles() throws IOException {
    assumeTrue(PostgresProcess.programs().isPresent(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));

    int code = run(new ServiceCommand(), BRIEFLY);

    assertThat(code).as(err.toString()).isZero();
    assertThat(rows("PostgreSQL, remote *" + RATE)).hasSizeBetween(3, 6);
    assertThat(rows("paxos, [a-z ]+" + RATE)).hasSize(8);
    assertThat(rows("paxos, .*( +[0-9.]+ \\([0-9.]+\\) \\|){2} +[24] \\|")).hasSize(8);
    assertThat(out.toString())
        .containsPattern("all 3 copies of paxos are right after [1-9][0-9,]* transfers; 0 more")
        .containsPattern(
            "all 3 copies of PostgreSQL are right after [1-9][0-9,]* transfers; 0 more");
    assertThat(out.toString())
        .containsPattern("with JDBC.*, point read, by connections: 2: .*; 4: ")
        .containsPattern(
            "with pgbench.*, transfer with a key, by connections: 2: [1-9].*; 4: [1-9]");
    int cells = rows("[A-Za-z]+, [a-z ]+" + RATE).size();
    assertThat(err.toString()).contains("[" + cells + "/" + cells);
    assertThat(directory).isEmptyDirectory();
  }

  @Tag("full")
  @Timeout(value = 10, unit = TimeUnit.MINUTES) // it starts four or five JVMs
  @Test
  void saysThatPostgresIsMissingAndMeasuresTheRest() {
    int code = run(new ServiceCommand(Optional::empty), BRIEFLY);

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.toString()).startsWith("PostgreSQL is not measured");
    assertThat(rows("paxos, [a-z ]+" + RATE)).hasSize(8);
    assertThat(rows(".*")).hasSize(8);
  }

  private List<String> rows(String fromCaller) {
    return out.toString()
        .lines()
        .filter(it -> it.matches("\\| (transfer|point)[a-z ]+\\| " + fromCaller))
        .toList();
  }
}

package io.github.multipaxos.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compiles a directory of the programs that the pages of the baseline show, and runs some of its
 * classes in a copy of it. Only the ports are changed. The starter's tests run those for Spring.
 */
class FrozenProgramsIT {

  private static final Path PROGRAMS =
      Path.of("src/test/resources/compatibility/6a99f207/programs");
  private static final Pattern PORT = Pattern.compile("\\b(1?70[01]\\d|710\\d|808\\d)\\b");

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "readme, QuickStart",
    "bank, SettingsTest BankTest ReleasesTest Tutorial",
    "next-release, UpgradeTest",
    "tables, TestingTest TimersTest OutboxTest RequestsTest",
    "services, LocksTest",
    "plain, PlainTest StateOnDisk CustomLog CustomTransport"
  })
  void runs(String program, String classes) throws IOException {
    Path copy = directory.resolve(program);
    String classPath = System.getProperty("java.class.path");
    List<String> arguments = new ArrayList<>(List.of("-classpath", classPath));
    arguments.addAll(copySources(PROGRAMS.resolve(program), copy));
    FrozenPrograms.compile(arguments, copy);

    Jvm jvm = Jvm.small(512).main(FrozenRunner.class).addAll(List.of(classes.split(" ", -1)));
    jvm.environment(Map.of("CLASSPATH", copy + File.pathSeparator + classPath));
    try (Site site = Site.in(directory)) {
      Child child = site.launch(program, jvm.builder().directory(copy.toFile()));

      assertThat(child.awaitExit())
          .as(() -> FrozenPrograms.ADVICE + "\n" + child.output())
          .isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "bank, SnippetsTest",
    "tables, ReplicaTest RecordsTest MigrationsTest SessionCleanupTest BankSimulationTest",
    "plain, CounterSimulationTest"
  })
  @Tag("full")
  void runsTheSlowOnes(String program, String classes) throws IOException {
    runs(program, classes);
  }

  /** Copies a directory with free ports in place of those of the pages, and returns its sources. */
  private static List<String> copySources(Path from, Path to) throws IOException {
    Map<String, String> ports = new HashMap<>();
    List<String> sources = new ArrayList<>();
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path copy = Files.copy(file, to.resolve(from.relativize(file)));
        String name = copy.toString();
        if (name.endsWith(".java") || name.endsWith(".properties")) {
          String text =
              PORT.matcher(Files.readString(copy))
                  .replaceAll(
                      it -> ports.computeIfAbsent(it.group(), any -> "" + Loopback.freePort()));
          Files.writeString(copy, text);
        }
        if (name.endsWith(".java")) {
          sources.add(name);
        }
      }
    }
    return sources;
  }
}

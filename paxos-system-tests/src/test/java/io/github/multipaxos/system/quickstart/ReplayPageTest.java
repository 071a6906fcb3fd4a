package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the classes of the page on replays, on a directory that the tutorial's bank has written. */
@Tag("full")
class ReplayPageTest {

  private static final String PAGE = "docs/use/replay.md";

  /** Stands in for {@code System.out}, which other tests share. */
  private static final String OUTPUT =
      """
      class Output {
        static final StringBuilder TEXT = new StringBuilder();
        static void add(Object line) { TEXT.append(line).append('\\n'); }
      }
      """;

  /** Prints the slot of the transfer that empties an account. */
  private static final String PRODUCTION =
      """
      import io.github.multipaxos.replica.*;
      import io.github.multipaxos.testkit.cluster.ClusterFixture;
      import java.nio.file.Path;

      class Production {
        void run() throws Exception {
          Path data = Path.of("copy/bank");
          try (var bank = Replica.start(new Bank(),
              node -> ClusterFixture.alone(node).log(io.github.multipaxos.log.FileLog.in(data)))) {
            bank.whenReady().get();
            java.util.stream.IntStream.range(0, 2500)
                .mapToObj(it -> bank.propose(new Bank.Deposit("a" + it, it + 1)))
                .toList()
                .forEach(it -> it.join());
            bank.propose(new Bank.Deposit("ann", 50)).get();
            bank.propose(new Bank.Transfer("ann", "bob", 50)).get();
            long slot = bank.node().read(io.github.multipaxos.Consistency.LOCAL, at -> at.slot()).get();
            System.out.println(slot);
            org.awaitility.Awaitility.await().atMost(java.time.Duration.ofSeconds(90)).until(() ->
                io.github.multipaxos.log.tool.StoredData.open(data, null, line -> {})
                    .fact("agreed").flatMap(io.github.multipaxos.node.apply.ReplayCheck::decode)
                    .filter(it -> it.slot() >= slot).isPresent());
          }
        }
      }
      """;

  /** A malformed line interrupts the first run, after two commands. */
  private static final String IMPORT =
      """
      import static org.junit.jupiter.api.Assertions.*;
      import io.github.multipaxos.replica.*;
      import java.nio.file.*;
      import java.util.*;

      class ImportTest {
        void run() throws Exception {
          var lines = new ArrayList<>(Collections.nCopies(2500, "carl,2"));
          lines.set(2200, "dora,much");
          Path file = Files.write(Path.of("copy/bank").resolveSibling("accounts.csv"), lines);
          try (var cluster = TestCluster.from(Path.of("copy/bank"), Bank::new)) {
            assertEquals(Replay.Hash.MATCHES, cluster.replay().hash());
            assertThrows(NumberFormatException.class, () -> Importer.run(cluster.replica(1), file));
            System.out.println(cluster.read(it -> it.balances().get("carl")).join());
            lines.set(2200, "dora,7");
            Files.write(file, lines);
            cluster.kill(1);
            System.out.println(Importer.run(cluster.replica(2), file));
            System.out.println(Importer.run(cluster.replica(3), file));
            var late = new Bank.Import("accounts.csv", 0, List.of(new Bank.Row("carl", 2)));
            assertThrows(Exception.class, cluster.propose(late)::join);
            System.out.println(cluster.read(it -> it.balances().tailMap("bob")).join());
          }
        }
      }
      """;

  /** Uses an account that has moved, one that has not, and a new one. */
  private static final String HALF_MIGRATED =
      """
      import io.github.multipaxos.replica.*;
      import java.nio.file.Path;

      class HalfMigrated {
        void run() {
          try (var cluster = TestCluster.from(Path.of("copy/bank"), Bank::new)) {
            cluster.propose(new Bank.Migrate(1)).join();
            cluster.propose(new Bank.Transfer("bob", "a0", 10)).join();
            cluster.propose(new Bank.Transfer("bob", "zoe", 5)).join();
            System.out.println(cluster.read(it -> it.accounts() + " " + it.balances().get("bob")).join());
          }
        }
      }
      """;

  @TempDir private static Path directory;
  private static String bank;
  private static List<String> blocks;
  private static String slot = "";

  @BeforeAll
  static void runProduction() throws Exception {
    bank = QuickStart.block("docs/use/tutorial.md", "java");
    blocks = QuickStart.blocks(PAGE, "java");
    assertThat(blocks).hasSize(6);
    slot = run(PRODUCTION, bank).strip();
  }

  /** Compiles classes, calls the only method of the first one, and returns what it has printed. */
  private static String run(String... sources) throws Exception {
    Path classes = Files.createTempDirectory(directory, "classes");
    List<String> files = new ArrayList<>(List.of(save(classes, OUTPUT)));
    for (String source : sources) {
      files.add(save(classes, source));
    }
    QuickStart.compile(classes, files.toArray(String[]::new));
    try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      var constructor = loader.loadClass(nameOf(sources[0])).getDeclaredConstructor();
      Method only =
          List.of(constructor.getDeclaringClass().getDeclaredMethods()).stream()
              .filter(it -> !it.isSynthetic())
              .findFirst()
              .orElseThrow();
      var text = loader.loadClass("Output").getDeclaredField("TEXT");
      constructor.setAccessible(true);
      only.setAccessible(true);
      text.setAccessible(true);
      only.invoke(constructor.newInstance());
      return text.get(null).toString();
    }
  }

  private static String save(Path classes, String source) throws IOException {
    String file = nameOf(source) + ".java";
    Files.writeString(
        classes.resolve(file),
        source
            .replace("4711", slot)
            .replace("System.out.println", "Output.add")
            .replace("copy/bank", directory.resolve("bank").toString().replace('\\', '/')));
    return file;
  }

  private static String nameOf(String source) {
    Matcher name = Pattern.compile("(?m)^class (\\w+)").matcher(source);
    assertThat(name.find()).isTrue();
    return name.group(1);
  }

  private static String withoutPlaceAndTime(String report) {
    return report
        .replaceAll("source: .*bank, the", "source: the")
        .replaceAll("slot \\d+(, \\S+Z)?", "slot");
  }

  @Test
  void triesAReleaseAndPrintsTheReportOfThePage() throws Exception {
    assertThat(withoutPlaceAndTime(run(blocks.get(0), bank)))
        .isEqualTo(withoutPlaceAndTime(QuickStart.block(PAGE, "text")));
  }

  @Test
  void showsTheStateBeforeACommand() throws Exception {
    assertThat(run(blocks.get(1), bank)).isEqualTo("ann had 50\nann has 0\n");
  }

  @Test
  void importsEachRowOnceDespiteAFailure() throws Exception {
    assertThat(run(IMPORT, blocks.get(2), blocks.get(3)).lines())
        .containsExactly("4000", "2500", "2500", "{bob=50, carl=4998, dora=7}");
  }

  @Test
  void migratesEveryRow() throws Exception {
    assertThat(run(blocks.get(5), blocks.get(4))).isEmpty();
  }

  @Test
  void servesWhileItMigrates() throws Exception {
    assertThat(run(HALF_MIGRATED, blocks.get(4)))
        .isEqualTo(
            "{a0=Account[balance=11, currency=EUR], zoe=Account[balance=5, currency=EUR]} 35\n");
  }
}

package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.processes.BankReleases;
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
          try (var bank = Replica.builder(new Bank()).node(
              node -> ClusterFixture.alone(node).log(io.github.multipaxos.log.FileLog.in(data))).start()) {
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

  /** A malformed line prevents the first run. An overflow ends the second after two commands. */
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
            var fault = assertThrows(java.io.IOException.class, () -> Importer.run(cluster.replica(1), file));
            assertTrue(fault.getMessage().startsWith("line 2201 has [dora, much]"), fault::toString);
            assertFalse(cluster.read(it -> it.balances().containsKey("carl")).join());
            lines.set(2200, "dora,7");
            Files.write(file, lines);
            cluster.propose(new Bank.Import("", 0, List.of(new Bank.Row("dora", Long.MAX_VALUE)))).join();
            assertThrows(RuntimeException.class, () -> Importer.run(cluster.replica(1), file));
            System.out.println(cluster.read(it -> it.balances().get("carl")).join());
            cluster.propose(new Bank.Close("dora")).join();
            cluster.kill(1);
            System.out.println(Importer.run(cluster.replica(2), file));
            System.out.println(Importer.run(cluster.replica(3), Files.copy(file, file.resolveSibling("copy.csv"))));
            String hash = cluster.read(it -> it.imported().lastKey()).join();
            var late = new Bank.Import(hash, 0, List.of(new Bank.Row("carl", 2)));
            assertThrows(Exception.class, cluster.propose(late)::join);
            Importer.run(cluster.replica(2), Files.writeString(file, "eve,8"));
            System.out.println(cluster.read(it -> it.balances().tailMap("bob")).join());
          }
        }
      }
      """;

  /** Gives the importer one file in the ways in which people and spreadsheets write it. */
  private static final String VARIANTS =
      """
      import static java.nio.charset.StandardCharsets.*;
      import static org.assertj.core.api.Assertions.*;
      import java.util.List;

      class Variants {
        void run() throws Exception {
          String plain = "ann,1250\\nzo\\u00eb,7\\n";
          for (String alike : List.of(plain, plain.strip(), "\\uFEFF" + plain, "Account,Balance\\n" + plain,
              plain.replace("\\n", "\\r\\n"), plain.replace("\\n", "\\r"), plain.replace("\\n", "\\n\\n,\\n"),
              plain.replace(",", " , "), plain.replaceAll("[^,\\n]+", "\\"$0\\""),
              plain.replace("\\u00eb", "e\\u0308"))) {
            assertThat(Importer.parse(alike.getBytes(UTF_8))).as(alike)
                .containsExactly(new Bank.Row("ann", 1250), new Bank.Row("zo\\u00eb", 7));
          }
          for (String line : List.of("ann,1,250", "ann,\\"1,250\\"", "ann,1.250", "ann,1 250", "ann,$5",
              "ann,1E+3", "ann;50", "ann;12,50", "ann\\t12,50", "ann,", ",50", "50,ann", "A title", "Total,1257",
              "\\uFEFFann,5", "ann\\u00a0,5", "#ann,5", "\\"ann,5", "\\"ann\\"x,5", "ann," + "9".repeat(19))) {
            for (String rest : List.of("", "\\r\\nbob,1\\n")) {
              assertThatThrownBy(() -> Importer.parse((plain + "\\n" + line + rest).getBytes(UTF_8)), line)
                  .hasMessageFindingMatch("line:? 4\\\\b");
            }
          }
          assertThatThrownBy(() -> Importer.parse(plain.getBytes(ISO_8859_1))).hasMessageStartingWith("line 2 ");
          assertThatThrownBy(() -> Importer.parse(plain.getBytes(UTF_16))).hasMessageStartingWith("line 1 ");
        }
      }
      """;

  @TempDir private static Path directory;
  private static String bank;
  private static String importingBank;
  private static List<String> blocks;
  private static String slot = "";

  @BeforeAll
  static void runProduction() throws Exception {
    bank = QuickStart.block("docs/use/tutorial.md", "java");
    blocks = QuickStart.blocks(PAGE, "java");
    assertThat(blocks).hasSize(4);
    importingBank = BankReleases.patch(bank, QuickStart.block(PAGE, "diff"));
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
  void followsARow() throws Exception {
    assertThat(withoutPlaceAndTime(run(blocks.get(2), bank)))
        .isEqualTo(withoutPlaceAndTime(QuickStart.blocks(PAGE, "text").get(1)));
  }

  @Test
  void readsEachVariantOfAFileAlikeOrNamesTheFaultyLine() throws Exception {
    assertThat(run(VARIANTS, importingBank, blocks.get(3))).isEmpty();
  }

  @Test
  void importsEachRowOnceDespiteAFailure() throws Exception {
    assertThat(run(IMPORT, importingBank, blocks.get(3)).lines())
        .containsExactly("4000", "2500", "2500", "{bob=50, carl=4998, dora=7, eve=8}");
  }
}

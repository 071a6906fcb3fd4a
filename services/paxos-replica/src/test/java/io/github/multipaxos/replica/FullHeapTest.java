package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default limit of rule BD5, with real collectors. */
@Tag("full")
class FullHeapTest {

  private static final int HEAP_MIB = 64;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String WARNING = "set tables.max-bytes";

  record State(Table<Long, String> rows) {}

  /** Puts rows with a text, or removes them if that is empty. */
  record Change(long first, int count, String text) {}

  static final class Rows extends TableMachine<State, Change, Integer> {
    Rows() {
      declareIndex(State::rows, Index.of("length", Integer.class, String::length));
    }

    @Override
    public Integer apply(Change change, Moment at) {
      for (long key = change.first(); key < change.first() + change.count(); key++) {
        if (change.text().isEmpty()) {
          state().rows().remove(key);
        } else {
          state().rows().put(key, change.text());
        }
      }
      return state().rows().size();
    }
  }

  /**
   * One member. Its first run fills the tables and crashes, and its second removes half of the
   * rows.
   */
  static final class Member {
    public static void main(String[] args) throws IOException {
      String text = "x".repeat(Integer.parseInt(args[2]));
      int count = Math.max(1, 500_000 / (100 + text.length()));
      try (var replica = Replica.start(new Rows(), 1, args[0], Path.of(args[1]))) {
        replica.whenReady().join();
        int rows = replica.read(it -> it.rows().size()).join();
        if (rows == 0) {
          try {
            while (true) {
              rows = replica.propose(new Change(rows, count, text), TIMEOUT).join();
            }
          } catch (CompletionException e) {
            System.out.println(((RejectedException) e.getCause()).code() + " " + e.getCause());
          }
          replica.node().snapshot().join();
          for (int i = 0; i < 50; i++) { // The restart must replay these beside full tables.
            replica.propose(new Change(0, 1, text), TIMEOUT).join();
          }
          System.out.println("rows=" + rows);
          Runtime.getRuntime().halt(0);
        } else {
          for (int first = 0; first < rows / 2; first += count) {
            replica.propose(new Change(first, count, ""), TIMEOUT).join();
          }
          replica.propose(new Change(0, count, text), TIMEOUT).join();
          System.out.println("rows=" + rows);
        }
      }
    }
  }

  /**
   * One member beside other data. Its arguments end with the percent of the heap that it holds
   * strongly and softly, and with the most rows of 600 kB that it adds.
   */
  static final class Neighbor {
    private static final int PIECE = 10_000;
    private static final List<Object> KEPT = new ArrayList<>();

    public static void main(String[] args) throws IOException {
      String text = "x".repeat(600_000);
      Consumer<String> log = System.out::println;
      try (var replica = AsyncLogger.diverted(log, () -> start(args))) {
        replica.whenReady().join();
        for (long i = pieces(args[2]); i > 0; i--) {
          KEPT.add(new byte[PIECE]);
        }
        for (long i = pieces(args[3]); i > 0; i--) {
          KEPT.add(new SoftReference<>(new byte[PIECE]));
        }
        int rows = 0;
        try {
          while (rows < Integer.parseInt(args[4])) {
            rows = replica.propose(new Change(rows, 1, text), TIMEOUT).join();
          }
        } catch (CompletionException e) {
          System.out.println(((RejectedException) e.getCause()).code());
          replica.propose(new Change(0, rows / 2, ""), TIMEOUT).join();
          replica.propose(new Change(0, 1, text), TIMEOUT).join();
        }
        System.out.println("rows=" + rows + " pieces=" + KEPT.size());
      }
    }

    private static Replica<State, Change, Integer> start(String[] args) {
      try {
        return Replica.start(new Rows(), 1, args[0], Path.of(args[1]));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private static long pieces(String percent) {
      return Runtime.getRuntime().maxMemory() / 100 * Integer.parseInt(percent) / PIECE;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Serial, 128, DisableExplicitGC",
    "Parallel, 128, DisableExplicitGC",
    "G1, 128, DisableExplicitGC",
    "G1, 128, ExplicitGCInvokesConcurrent",
    "Z, 128, DisableExplicitGC",
    "Z, 256, DisableExplicitGC",
    "Shenandoah, 128, ExplicitGCInvokesConcurrent"
  })
  void refusesBesideDataOfTheApplicationAndAsksForNoCollection(
      String collector, int heapMib, String option, @TempDir Path directory) throws IOException {
    Jvm jvm = jvm(collector, heapMib).add("-XX:+" + option, "-Xlog:gc");

    String output = runNeighbor(jvm, directory, 25, 0, Integer.MAX_VALUE);

    assertThat(output).contains(ErrorCodes.STATE_FULL).doesNotContain("System.gc()", WARNING);
  }

  @Test
  void aCacheOfSoftReferencesRefusesNoRowOfSmallTables(@TempDir Path directory) throws IOException {
    String output = runNeighbor(jvm("Serial", 128), directory, 0, 80, 45);

    assertThat(rows(output)).isEqualTo(45);
  }

  private static Jvm jvm(String collector, int heapMib) {
    return Jvm.with(List.of("-Xmx" + heapMib + "m", "-XX:+Use" + collector + "GC"))
        .add("-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1");
  }

  private static String runNeighbor(Jvm jvm, Path directory, int strong, int soft, int rows)
      throws IOException {
    return run(
        jvm.main(Neighbor.class)
            .add("1=127.0.0.1:" + Loopback.freePort(), directory.resolve("data"))
            .add(strong, soft, rows),
        directory.resolve("output"));
  }

  /** G1 gives a row of 600,000 bytes a region of 1 MiB, and ZGC one of 270,000 bytes 2 MiB. */
  @ParameterizedTest
  @CsvSource({
    "Serial, 2, 200000",
    "Serial, 600000, 50",
    "Parallel, 2, 200000",
    "Parallel, 600000, 45",
    "G1, 2, 200000",
    "G1, 600000, 30",
    "Z, 270000, 5",
    "Shenandoah, 135000, 100",
    "Shenandoah, 270000, 50"
  })
  void aFullMemberRestartsWithTheSameHeapAndTakesDeletions(
      String collector, int length, int leastRows, @TempDir Path directory) throws IOException {
    Jvm member =
        jvm(collector, HEAP_MIB)
            .main(Member.class)
            .add("1=127.0.0.1:" + Loopback.freePort(), directory.resolve("data"), length);

    String filled = run(member, directory.resolve("first"));
    String restarted = run(member, directory.resolve("second"));

    assertThat(filled).contains(ErrorCodes.STATE_FULL + " ", "heap is nearly full");
    assertThat(rows(restarted)).isEqualTo(rows(filled)).isGreaterThan(leastRows);
  }

  private static String run(Jvm member, Path output) throws IOException {
    try (Child child = member.start(output)) {
      assertThat(child.awaitExit()).as(child::output).isZero();
      return child.output();
    }
  }

  private static int rows(String output) {
    return Integer.parseInt(output.replaceAll("(?s).*\\brows=(\\d+).*", "$1"));
  }
}

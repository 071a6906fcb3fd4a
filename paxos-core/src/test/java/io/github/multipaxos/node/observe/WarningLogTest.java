package io.github.multipaxos.node.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WarningLogTest {

  private record Line(String module, String file, String text) {
    Path path() {
      String folder = module.equals("core") ? "." : "../services/paxos-" + module;
      return Path.of(folder, "src/main/java/io/github/multipaxos", file + ".java");
    }
  }

  /** The warnings that have a line of their own. */
  private static final Map<String, Line> OWN_LINES =
      Map.ofEntries(
          Map.entry("STATE_DISPUTED", new Line("core", "node/group/DisputeNotes", "LOG.error(")),
          Map.entry(
              "APPLY_FAILED",
              new Line("replica", "replica/capacity/TableWarnings", "has thrown and is undone")),
          Map.entry(
              "COMMAND_HANGS",
              new Line("core", "node/state/skip/HangWatch", "LOG.warn(\"{}\", text")),
          Map.entry(
              "DOWNLOAD_FAILED",
              new Line("core", "node/storage/SnapshotDownload", "warn(\"cannot store")),
          Map.entry("NOT_ERASED", new Line("core", "node/erase/OwnErasure", "warn(\"cannot erase")),
          Map.entry(
              "NOT_JOINED", new Line("host", "host/upkeep/Upkeep", "warn(\"{}\", warning.text())")),
          Map.entry(
              "SHORTAGE",
              new Line("core", "node/storage/LogAlarm", "error(\"rejects new commands")),
          Map.entry(
              "SKIP_REFUSED",
              new Line("core", "node/state/skip/SkipSetting", "warn(\"{}\", refusalOf")),
          Map.entry(
              "SNAPSHOT_FAILED",
              new Line("core", "node/storage/Snapshots", "cannot write a snapshot")),
          Map.entry(
              "TWO_HISTORIES",
              new Line("host", "host/inquiry/GroupKeeper", "error(\"{}\", why.get())")),
          Map.entry(
              "UNSAFE_STATE", new Line("replica", "replica/run/StateWarnings", "log.accept(")));

  private static final NodeWarning LARGE = NodeWarning.of(NodeWarning.LARGE_STATE, "40 MiB");

  private Supplier<List<NodeWarning>> source = List::of;
  private final WarningLog log =
      new WarningLog(
          AsyncLogger.of(WarningLogTest.class), () -> source.get(), Duration.ofSeconds(1), 0);
  private long now;

  private List<String> linesDuring(int seconds, NodeWarning... warnings) {
    source = () -> List.of(warnings);
    return pass(seconds);
  }

  private List<String> pass(int seconds) {
    List<String> lines = new ArrayList<>();
    return AsyncLogger.diverted(
        lines::add,
        () -> {
          for (int i = 0; i < 10 * seconds; i++) {
            now += 100_000_000;
            log.check(now);
          }
          return lines;
        });
  }

  static Stream<String> codes() {
    return Stream.of(NodeWarning.class.getFields()).map(Field::getName);
  }

  @ParameterizedTest
  @MethodSource("codes")
  void logsEveryCodeOnceUnlessItHasALineOfItsOwn(String code) throws IOException {
    List<String> lines = linesDuring(200, NodeWarning.of(code, "words"));

    Line own = OWN_LINES.get(code);
    if (own == null) {
      assertThat(lines).containsExactly("WARN " + code + ": words");
    } else {
      assertThat(lines).isEmpty();
      assertThat(Files.readString(own.path())).contains(own.text());
    }
  }

  @Test
  void logsAWarningAgainOnlyAfterAMinuteWithoutIt() {
    assertThat(linesDuring(1, LARGE)).hasSize(1);
    assertThat(linesDuring(59)).isEmpty();
    assertThat(linesDuring(1, NodeWarning.of(LARGE.code(), "41 MiB"))).isEmpty();
    assertThat(linesDuring(60)).isEmpty();
    assertThat(linesDuring(1, LARGE)).hasSize(1);
  }

  @Test
  void logsAnotherCauseAndAnotherPeer() {
    NodeWarning first = NodeWarning.of("MINE", "first");

    assertThat(linesDuring(1, first)).containsExactly("WARN MINE: first");
    assertThat(linesDuring(1, NodeWarning.of("MINE", "second"), first))
        .containsExactly("WARN MINE: second");
    assertThat(linesDuring(1, first.about(NodeId.of(2)))).hasSize(1);
  }

  @Test
  void logsOverloadWhenItsBurstsAddUp() {
    NodeWarning overload = NodeWarning.of(NodeWarning.OVERLOADED, "words");

    assertThat(linesDuring(10, overload)).isEmpty();
    assertThat(linesDuring(30)).isEmpty();
    assertThat(linesDuring(10, overload)).hasSize(1);
  }

  @Test
  void outlivesASupplierThatThrows() {
    source =
        () -> {
          throw new AssertionError("a bug");
        };

    assertThat(pass(5)).singleElement().asString().contains("warnings(…)", "a bug");
    assertThat(linesDuring(1, LARGE)).hasSize(1);
  }
}

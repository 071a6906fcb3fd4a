package io.github.multipaxos.logging;

import static io.github.multipaxos.logging.LogSummary.MAX_DELAY_NANOS;
import static io.github.multipaxos.logging.LogSummary.QUIET_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogSummaryTest {

  private final LogSummary summary = new LogSummary();
  private final List<String> lines = new ArrayList<>();

  private void log(String group, String message, long nanos) {
    summary.add("INFO", message, group, false, lines::add, nanos);
  }

  @Test
  void theElectionsOfAllGroupsMakeOneLine() {
    for (int i = 0; i < 256; i++) {
      log("g" + i, "steps down ballot=" + (i + 7) + ".1 reason=\"silent for " + i + "\"", 0);
    }

    summary.writeDue(QUIET_NANOS - 1);
    assertThat(lines).isEmpty();
    summary.writeDue(QUIET_NANOS);

    assertThat(lines)
        .containsExactly(
            "steps down ballot=7.1 reason=\"silent for 0\" group=g0,g1,g2,g3,g4,... groups=256");
  }

  @Test
  void linesAboutDifferentMembersStayApart() {
    log("a", "link restored member=2", 0);
    log("b", "link restored member=3", 0);

    summary.writeAll();

    assertThat(lines)
        .containsExactly("link restored member=2 group=a", "link restored member=3 group=b");
  }

  @Test
  void eachLeaderGetsALine() {
    log("a", "node 2 leads", 0);
    log("b", "node 3 leads", 0);
    log("c", "node 2 leads", 0);

    summary.writeAll();

    assertThat(lines).containsExactly("node 2 leads group=a,c groups=2", "node 3 leads group=b");
  }

  @Test
  void aGroupLosesNoneOfItsOwnLines() {
    log("a", "leads ballot=1.1", 0);
    log("a", "leads ballot=2.1", 0);

    summary.writeAll();

    assertThat(lines).containsExactly("leads ballot=1.1 group=a", "leads ballot=2.1 group=a");
  }

  @Test
  void aTrickleOfLinesDelaysNoneForLong() {
    log("a", "closed", 0);
    log("b", "closed", MAX_DELAY_NANOS);

    summary.writeDue(MAX_DELAY_NANOS);

    assertThat(lines).containsExactly("closed group=a,b groups=2");
  }

  @Test
  void aGroupIsNotReadyAfterItHasClosed() {
    log("a", "closed", 0);
    log("b", "is ready", 0);
    log("b", "closed", 0);
    log("c", "is ready", QUIET_NANOS - 1);

    summary.writeDue(QUIET_NANOS);

    assertThat(lines).containsExactly("is ready group=b,c groups=2", "closed group=a,b groups=2");
  }

  @Test
  void aLineThatDoesNotWaitFollowsTheEarlierLinesOfItsGroupOnly() {
    log("a", "is ready", 0);
    log("b", "node 2 leads", 0);

    summary.add("ERROR", "stopped", "a", true, lines::add, 0);

    assertThat(lines).containsExactly("is ready group=a", "stopped group=a");
  }

  @Test
  void groupsThatLogInOppositeOrdersLoseNoLine() {
    log("a", "connected", 0);
    log("b", "is ready", 0);
    log("a", "is ready", 0);
    log("b", "connected", 0);

    summary.writeAll();

    assertThat(lines)
        .containsExactlyInAnyOrder("connected group=a,b groups=2", "is ready group=b,a groups=2");
  }

  @Test
  void theFirstWarningDoesNotWait() {
    List.of("a", "b", "c").forEach(it -> summary.add("WARN", "no leader", it, true, lines::add, 0));
    assertThat(lines).containsExactly("no leader group=a");

    summary.writeAll();

    assertThat(lines).containsExactly("no leader group=a", "no leader group=b,c groups=2");
  }
}

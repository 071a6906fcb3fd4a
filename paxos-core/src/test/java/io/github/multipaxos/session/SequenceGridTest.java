package io.github.multipaxos.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.session.SessionReply.Applied;
import io.github.multipaxos.session.SessionReply.Rejected;
import io.github.multipaxos.session.SessionReply.RejectionCause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests every sequence against every acknowledged sequence, the known one and the one in the
 * command, and every set of applied sequences, within the in-flight limit and one beyond it.
 */
class SequenceGridTest {

  private static final int MAX_IN_FLIGHT = 3;
  private static final int HIGHEST = 2 * MAX_IN_FLIGHT + 2;
  private static final SessionLimits LIMITS =
      Replicated.LIMITS.withMaxInFlightCommands(MAX_IN_FLIGHT).withMaxTtlMillis(1_000);

  private int points;

  /** The state of a session before the command: the applied sequences, in order. */
  record Before(int acknowledged, List<Integer> applied) {}

  static List<Before> befores() {
    List<Before> befores = new ArrayList<>();
    for (int acknowledged = 0; acknowledged <= MAX_IN_FLIGHT + 1; acknowledged++) {
      for (int set = 0; set < 1 << MAX_IN_FLIGHT; set++) {
        List<Integer> applied = new ArrayList<>();
        for (int i = 0; i < MAX_IN_FLIGHT; i++) {
          if ((set >> i & 1) == 1) {
            applied.add(acknowledged + i + 1);
          }
        }
        befores.add(new Before(acknowledged, applied));
      }
    }
    return befores;
  }

  @ParameterizedTest
  @MethodSource("befores")
  void isAppliedRepeatedOrRefused(Before before) {
    for (int sequence = 1; sequence <= HIGHEST; sequence++) {
      for (int told = 0; told < sequence; told++) {
        check(before, sequence, told);
      }
    }
    assertThat(points).isEqualTo(HIGHEST * (HIGHEST + 1) / 2);
  }

  private void check(Before before, int sequence, int told) {
    Replicated replica = new Replicated(LIMITS);
    SessionId session = replica.open(1_000);
    if (before.acknowledged() > 0) { // by a command that the next one acknowledges
      for (int i = 1; i <= before.acknowledged(); i++) {
        replica.exec(session, i, i - 1, "earlier");
      }
      replica.exec(
          session, before.acknowledged() + MAX_IN_FLIGHT + 1, before.acknowledged(), "too far");
    }
    for (int applied : before.applied()) {
      replica.exec(session, applied, before.acknowledged(), "c" + applied);
    }
    int count = replica.applied();

    SessionReply<String> reply = replica.exec(session, sequence, told, "c" + sequence);

    int watermark = Math.max(before.acknowledged(), told);
    boolean isApplied = replica.applied() > count;
    int place = before.applied().indexOf(sequence);
    String point = before + ", sequence " + sequence + ", told " + told;
    if (sequence <= watermark) {
      assertThat(reply).as(point).isEqualTo(new Rejected<>(RejectionCause.ALREADY_ACKNOWLEDGED));
    } else if (place >= 0) {
      String original = "c" + sequence + "#" + (before.acknowledged() + place + 1);
      assertThat(reply).as(point).isEqualTo(new Applied<>(original));
    } else if (sequence > watermark + MAX_IN_FLIGHT) {
      assertThat(reply).as(point).isEqualTo(new Rejected<>(RejectionCause.TOO_MANY_IN_FLIGHT));
    } else {
      assertThat(reply).as(point).isEqualTo(new Applied<>("c" + sequence + "#" + (count + 1)));
      assertThat(isApplied).as(point).isTrue();
      points++;
      return;
    }
    assertThat(isApplied).as(point).isFalse();
    points++;
  }

  @Test
  void holdsForTheHighestNumbersToo() {
    Replicated replica = new Replicated(LIMITS);
    SessionId session = replica.open(1_000);

    assertThat(replica.exec(session, Long.MAX_VALUE, 0, "a"))
        .isEqualTo(new Rejected<>(RejectionCause.TOO_MANY_IN_FLIGHT));
    assertThat(replica.exec(session, Long.MAX_VALUE, Long.MAX_VALUE - 1, "a"))
        .isEqualTo(new Applied<>("a#1"));
    assertThat(replica.exec(session, Long.MAX_VALUE, 0, "a")).isEqualTo(new Applied<>("a#1"));
  }
}

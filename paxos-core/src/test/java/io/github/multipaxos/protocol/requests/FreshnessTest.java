package io.github.multipaxos.protocol.requests;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rule R9. */
class FreshnessTest {

  private final Freshness freshness = new Freshness();

  @Test
  void isMeasuredFromTheRequestAndNotFromTheAnswer() {
    freshness.onRequestSent(1, 100);
    freshness.onReadIndexResponse(1, 7); // in tick 104, say

    assertThat(freshness.slot()).isEqualTo(7);
    assertThat(freshness.isWithin(5, 104)).isTrue();
    assertThat(freshness.isWithin(4, 104)).isFalse();
  }

  /**
   * The request may have been sent when its tick began, and the read may arrive when its tick ends.
   */
  @Test
  void isNeverLessThanATick() {
    freshness.onRequestSent(1, 100);
    freshness.onReadIndexResponse(1, 7);

    assertThat(freshness.isWithin(0, 100)).isFalse();
    assertThat(freshness.isWithin(1, 100)).isTrue();
  }

  @Test
  void isNotKnownBeforeAnyAnswer() {
    freshness.onRequestSent(1, 100);

    assertThat(freshness.isWithin(1_000_000, 100)).isFalse();
  }

  @Test
  void isNotReducedByALateAnswer() {
    freshness.onRequestSent(1, 100);
    freshness.onRequestSent(2, 110);
    freshness.onReadIndexResponse(2, 9);
    freshness.onReadIndexResponse(1, 7);

    assertThat(freshness.slot()).isEqualTo(9);
    assertThat(freshness.isWithin(1, 110)).isTrue();
  }

  @Test
  void isNotProvenByAnAnswerToAForgottenRequest() {
    for (int ask = 1; ask <= 1025; ask++) {
      freshness.onRequestSent(ask, ask);
    }

    freshness.onReadIndexResponse(1, 7);

    assertThat(freshness.isWithin(1_000_000, 1025)).isFalse();
  }
}

package io.github.multipaxos.benchmarks.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OrderTest {

  @Test
  void isEncodedWithTheSizeOfThePayload() {
    for (int bytes : new int[] {128, 1024, 16384}) {
      assertThat(Order.CODEC.encode(Order.ofSize(bytes))).hasSize(bytes);
    }
  }

  @Test
  void keepsItsComponentsIfThePayloadIsTooSmall() {
    assertThat(Order.ofSize(1))
        .isInstanceOfSatisfying(Order.Place.class, it -> assertThat(it.note()).isEmpty());
  }
}

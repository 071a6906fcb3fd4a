package io.github.multipaxos.benchmarks.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class HandBankTest {

  @Test
  void hasTheBalancesAndTheCommandSizeOfTheBankWithATable() {
    HandBank hand = new HandBank();
    TableBank table = new TableBank();
    var credits = Payment.random(128, Payment.CODEC::encode);

    for (int i = 0; i < 2000; i++) {
      Payment.Credit credit = credits.get();
      Payment.Credit decoded = HandBank.decode(ByteBuffer.wrap(HandBank.encode(credit)));

      assertThat(decoded).isEqualTo(credit);
      assertThat(hand.apply(decoded)).isEqualTo(table.apply(credit, new Moment(1, 1)).cents());
      assertThat(Payment.CODEC.encode(credit)).hasSize(128);
    }
    assertThat(HandBank.commands(128).get()).hasSize(128);
  }
}

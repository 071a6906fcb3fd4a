package io.github.multipaxos.replica.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.multipaxos.Moment;
import org.junit.jupiter.api.Test;

/** Runs the unit test of docs/use/testing-your-application.md. */
class TestingPageTest {

  @Test
  void appliesACommandWithoutACluster() {
    var bank = new Bank();
    var at = new Moment(1, 0); // the slot, and the time in milliseconds
    bank.apply(new Bank.Deposit("ann", 50), at);
    assertEquals(20L, bank.apply(new Bank.Transfer("ann", "bob", 30), at));
  }
}

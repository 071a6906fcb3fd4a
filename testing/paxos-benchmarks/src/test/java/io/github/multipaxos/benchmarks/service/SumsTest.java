package io.github.multipaxos.benchmarks.service;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.testkit.process.FailedRunException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SumsTest {

  private static final long CENTS = ServiceBank.ACCOUNTS * ServiceBank.OPENING_CENTS;

  @ParameterizedTest
  @CsvSource({"-1, 0, 20", "0, 125, 20", "0, 0, 18", "0, 0, 24"})
  void refusesALostAccountWrongMoneyAndALostOrRepeatedTransfer(
      long accounts, long cents, long updates) {
    Sums sums = new Sums(ServiceBank.ACCOUNTS + accounts, CENTS + cents, updates);

    assertThatThrownBy(() -> sums.check("copy 2", 10, 1))
        .isInstanceOf(FailedRunException.class)
        .hasMessageContaining("the sums of copy 2 are wrong");
  }

  @ParameterizedTest
  @CsvSource({"20", "22"})
  void acceptsEitherOutcomeOfAFailedTransfer(long updates) {
    Sums sums = new Sums(ServiceBank.ACCOUNTS, CENTS, updates);

    assertThatCode(() -> sums.check("copy 2", 10, 1)).doesNotThrowAnyException();
  }
}

package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.testkit.process.FailedRunException;
import java.util.Locale;

/**
 * The sums over all accounts of one copy of the bank.
 *
 * @param updates the sum of the accounts' counts of transfers, to which each transfer adds two
 */
record Sums(long accounts, long cents, long updates) {

  /**
   * Fails unless this copy has all the money, and has applied each acknowledged transfer once.
   *
   * @param unknown the number of transfers that failed, each of which may have been applied
   */
  void check(String copy, long acknowledged, long unknown) throws FailedRunException {
    long expectedCents = ServiceBank.ACCOUNTS * ServiceBank.OPENING_CENTS;
    if (accounts != ServiceBank.ACCOUNTS
        || cents != expectedCents
        || updates < 2 * acknowledged
        || updates > 2 * (acknowledged + unknown)) {
      throw new FailedRunException(
          String.format(
              Locale.ROOT,
              "the sums of %s are wrong: it has %,d accounts, %,d cents and %,d updates, but"
                  + " should have %,d, %,d and %,d to %,d; please report this",
              copy,
              accounts,
              cents,
              updates,
              ServiceBank.ACCOUNTS,
              expectedCents,
              2 * acknowledged,
              2 * (acknowledged + unknown)));
    }
  }
}

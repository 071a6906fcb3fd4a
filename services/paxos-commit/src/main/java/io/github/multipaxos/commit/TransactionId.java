package io.github.multipaxos.commit;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a transaction, whose text is the global part of its Xids.
 *
 * @param history the {@link History} in which its decision is recorded
 * @param token of the lock of its coordinator
 */
record TransactionId(String history, long token, long number) {

  private static final Pattern FORM =
      Pattern.compile("([0-9a-f]{12})-([1-9][0-9]{0,18})-([1-9][0-9]{0,18})");

  static Optional<TransactionId> parse(String text) {
    Matcher parts = FORM.matcher(text);
    try {
      return parts.matches()
          ? Optional.of(
              new TransactionId(
                  parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3))))
          : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return history + "-" + token + "-" + number;
  }
}

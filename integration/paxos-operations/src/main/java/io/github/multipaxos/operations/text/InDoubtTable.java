package io.github.multipaxos.operations.text;

import io.github.multipaxos.commit.InDoubt;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** The transactions in doubt, as the status page and the command show them. */
public final class InDoubtTable {

  /** The headings. */
  public static final List<String> COLUMNS =
      List.of("Transaction", "Decision", "Resources", "Since", "Note");

  private InDoubtTable() {}

  /** Returns a row for each transaction. The cells are not escaped. */
  public static List<List<String>> rows(List<InDoubt> transactions) {
    return transactions.stream()
        .map(
            it ->
                List.of(
                    it.id(),
                    decision(it),
                    it.resources().isEmpty() ? "-" : String.join(",", it.resources()),
                    it.since().truncatedTo(ChronoUnit.SECONDS).toString(),
                    it.note().isEmpty() ? "-" : it.note()))
        .toList();
  }

  /** Returns {@code commit}, {@code abort} or {@code none}. */
  public static String decision(InDoubt transaction) {
    return transaction.decision().name().toLowerCase(Locale.ROOT);
  }
}

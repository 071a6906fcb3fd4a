package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.replica.simulation.shop.Books;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Compares the rows of a member with the model (V2 and V6). */
final class Audit {

  private record Version(Books books, long slot) {}

  private Audit() {}

  /**
   * Returns the first difference. The future fails if the member cannot read.
   *
   * @param throughSlot customers that a later call has named are left out
   */
  static CompletableFuture<Optional<String>> of(Node node, Cluster cluster, long throughSlot) {
    var served = node.process.shop().served();
    return node.process
        .node()
        .read(
            node.isSuspect && throughSlot < Long.MAX_VALUE
                ? Consistency.LOCAL
                : Consistency.LINEARIZABLE,
            at -> new Version(served.read(it -> it), at.slot()))
        .thenApplyAsync(
            it -> differenceOf(it, cluster.answers.model(), throughSlot), cluster.driver);
  }

  private static Optional<String> differenceOf(Version version, Model model, long throughSlot) {
    Books books = version.books;
    for (String name : model.names()) {
      if (model.lastSlotOf(name) > throughSlot) {
        continue;
      }
      var expected = model.statementOf(name, version.slot);
      Books.Person row = books.customers().get(name);
      if (!books.statementOf(name).equals(expected)) {
        return Optional.of(
            name + " has " + books.statementOf(name) + ", and in the model " + expected);
      } else if (row != null && row.domain().isPresent() != books.needsDomain(name)) {
        return Optional.of(name + " has the wrong form: " + row);
      }
    }
    SortedMap<Long, Integer> lengths = new TreeMap<>();
    if (books.documents() != null) {
      for (var row : books.documents().entrySet()) {
        lengths.put(row.getKey(), row.getValue().content().length);
        var checksum =
            Optional.of(row.getValue().content().length + 1)
                .filter(it -> books.needsChecksum(row.getKey()));
        if (!row.getValue().checksum().equals(checksum)) {
          return Optional.of("the document " + row.getKey() + " has the wrong form");
        }
      }
    }
    // Documents are never changed, and only the first ones are removed.
    var older = model.documentsThrough(Math.min(throughSlot, version.slot));
    return older.entrySet().stream()
        .filter(it -> !it.getValue().equals(lengths.get(it.getKey())))
        .findFirst()
        .map(it -> "the document " + it.getKey() + " is missing, or has another length");
  }
}

package io.github.multipaxos.testkit.disk;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The slots of a node without faults, with which the other nodes are compared. */
final class Reference {

  private final boolean comparesResults;
  private final NavigableMap<Long, WiredStore.SlotEnd> slots = new TreeMap<>();

  Reference(boolean comparesResults) {
    this.comparesResults = comparesResults;
  }

  void add(WiredStore.SlotEnd end) {
    slots.put(end.slot(), end);
  }

  /** Describes how a slot differs from the reference; empty if it does not. */
  Optional<String> differenceOf(WiredStore.SlotEnd found) {
    // A slot without commands need not be reported, and changes nothing.
    WiredStore.SlotEnd expected = Objects.requireNonNull(slots.floorEntry(found.slot())).getValue();
    if (!Objects.deepEquals(found.digest(), expected.digest())) {
      return difference(
          "the digest after slot %d is", found.slot(), found.digest(), expected.digest());
    }
    Object[] results = found.results().toArray();
    Object[] expectedResults = expected.results().toArray();
    return comparesResults && results.length > 0 && !Arrays.deepEquals(results, expectedResults)
        ? difference("the results of slot %d are", found.slot(), results, expectedResults)
        : Optional.empty();
  }

  private static Optional<String> difference(
      String what, long slot, @Nullable Object found, @Nullable Object expected) {
    return Optional.of(
        what.formatted(slot)
            + " "
            + Defect.show(found)
            + ", but without faults "
            + Defect.show(expected));
  }
}

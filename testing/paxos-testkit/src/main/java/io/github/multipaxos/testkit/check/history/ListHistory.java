package io.github.multipaxos.testkit.check.history;

import io.github.multipaxos.testkit.check.Operation;
import io.github.multipaxos.testkit.check.RealTimeOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the operations on one list, and checks them in the only order that the reads allow. See
 * {@link ListAppend}.
 */
final class ListHistory {

  private final Map<Object, Operation<Call, Answer>> appends = new LinkedHashMap<>();
  private final Map<Object, Operation<Call, Answer>> failed = new LinkedHashMap<>();
  private final List<Operation<Call, Answer>> reads = new ArrayList<>();
  private @Nullable Operation<Call, Answer> longest;

  void fail(Operation<Call, Answer> append) {
    failed.put(value(append), append);
  }

  /** Adds an append. Returns an earlier append of the same value, or null if there is none. */
  @Nullable Operation<Call, Answer> append(Operation<Call, Answer> append) {
    return appends.put(value(append), append);
  }

  void read(Operation<Call, Answer> read) {
    reads.add(read);
    if (longest == null || list(read).size() > list(longest).size()) {
      longest = read;
    }
  }

  private static Object value(Operation<Call, Answer> append) {
    return Objects.requireNonNull(append.input().value(), "an append has a value");
  }

  private static List<?> list(Operation<Call, Answer> read) {
    Answer answer = read.output();
    return answer != null && answer.value() instanceof List<?> list ? list : List.of();
  }

  /** Returns the first violation, or null if the operations are linearizable. */
  @Nullable String violation() {
    List<?> order = longest == null ? List.of() : list(longest);
    String violation = violationInLongest(order);
    for (Operation<Call, Answer> read : reads) {
      violation = violation == null ? violationInRead(read, order) : violation;
    }
    return violation == null ? violationOfRealTime(order) : violation;
  }

  private @Nullable String violationInLongest(List<?> order) {
    Set<Object> seen = new HashSet<>();
    for (Object value : order) {
      if (appends.containsKey(value)) {
        if (!seen.add(value)) {
          return longest + " saw " + Texts.brief(value) + " twice";
        }
      } else if (failed.containsKey(value)) {
        return longest
            + " saw "
            + Texts.brief(value)
            + ", whose append failed: "
            + failed.get(value);
      } else {
        return longest + " saw " + Texts.brief(value) + ", which was never appended";
      }
    }
    return null;
  }

  /**
   * Returns the first difference between a read and the longest read, or null if the read is a
   * prefix of the longest one.
   */
  private @Nullable String violationInRead(Operation<Call, Answer> read, List<?> order) {
    List<?> seen = list(read);
    if (order.subList(0, seen.size()).equals(seen)) {
      return null;
    }
    int index = 0;
    while (order.get(index).equals(seen.get(index))) {
      index++;
    }
    return read
        + " saw "
        + Texts.brief(seen.get(index))
        + " at position "
        + (index + 1)
        + ", where "
        + longest
        + " saw "
        + Texts.brief(order.get(index));
  }

  private @Nullable String violationOfRealTime(List<?> order) {
    RealTimeOrder<Call, Answer> sequence = new RealTimeOrder<>();
    List<List<Operation<Call, Answer>>> readsByLength = readsByLength(order.size());
    RealTimeOrder.Contradiction<Call, Answer> violation = sequence.append(readsByLength.get(0));
    for (int i = 0; violation == null && i < order.size(); i++) {
      violation = sequence.append(append(order.get(i)));
      violation = violation == null ? sequence.append(readsByLength.get(i + 1)) : violation;
    }
    if (violation == null) {
      violation = sequence.append(neverSeen(order));
    }
    return violation == null ? null : explain(violation, new HashSet<>(order));
  }

  private List<List<Operation<Call, Answer>>> readsByLength(int longestLength) {
    List<List<Operation<Call, Answer>>> byLength = new ArrayList<>();
    for (int length = 0; length <= longestLength; length++) {
      byLength.add(List.of());
    }
    for (Operation<Call, Answer> read : reads) {
      int length = list(read).size();
      if (byLength.get(length).isEmpty()) {
        byLength.set(length, new ArrayList<>(1)); // most lengths have few reads, or none
      }
      byLength.get(length).add(read);
    }
    return byLength;
  }

  private Operation<Call, Answer> append(Object value) {
    Operation<Call, Answer> append = appends.get(value);
    if (append == null) {
      throw new IllegalStateException("there is no append of " + value);
    }
    return append;
  }

  /** Returns the acknowledged appends that no read shows. */
  private List<Operation<Call, Answer>> neverSeen(List<?> order) {
    Set<Object> seen = new HashSet<>(order);
    List<Operation<Call, Answer>> neverSeen = new ArrayList<>();
    appends.forEach(
        (value, append) -> {
          if (append.isKnown() && !seen.contains(value)) {
            neverSeen.add(append);
          }
        });
    return neverSeen;
  }

  private String explain(RealTimeOrder.Contradiction<Call, Answer> violation, Set<?> seen) {
    Operation<Call, Answer> ahead = violation.ahead();
    Operation<Call, Answer> behind = violation.behind();
    boolean isBehindRead = ListAppend.isRead(behind.input());
    if (ListAppend.isRead(ahead.input())) {
      return isBehindRead
          ? ahead + " is a stale read: it lacks values that an earlier read returned: " + behind
          : ahead + " lacks a value whose append returned before the read began: " + behind;
    } else if (isBehindRead) {
      return behind + " saw a value that was appended only after the read had returned: " + ahead;
    }
    return seen.contains(behind.input().value())
        ? behind + " took effect after an append that began only after it had returned: " + ahead
        : behind + " was lost: reads show a later append, but not this one: " + ahead;
  }
}

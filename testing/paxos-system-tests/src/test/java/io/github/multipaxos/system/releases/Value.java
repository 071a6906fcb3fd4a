package io.github.multipaxos.system.releases;

import java.util.List;
import java.util.function.Supplier;

/** What a command, a result, an event or an item of the state means, in any release. */
public record Value(long id, int amount, Kind kind) {

  /** Which of the declared types a value uses. */
  public enum Kind {
    BAG,
    DARK,
    NOTED,
    PLAIN,
    /** Is plain, but uses what the new release has added. */
    NEW
  }

  static Value of(Object item) {
    return (Value) ((Supplier<?>) item).get();
  }

  Value with(Kind other) {
    return new Value(id, amount, other);
  }

  Value plus(int more) {
    return new Value(id, amount + more, kind);
  }

  Value asOld() {
    return kind == Kind.NEW ? with(Kind.PLAIN) : this;
  }

  /** Returns what a command adds to the ledger. */
  Value entry() {
    return kind == Kind.NEW ? plus(1000) : this;
  }

  /** Returns a checksum of what the old release knows of. */
  static int checksum(List<Value> values) {
    int sum = 0;
    for (Value value : values) {
      sum = (31 * sum + 5 * value.amount + value.asOld().kind.name().hashCode()) & 0xfffffff;
    }
    return sum;
  }
}

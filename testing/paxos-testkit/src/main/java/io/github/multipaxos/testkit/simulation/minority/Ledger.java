package io.github.multipaxos.testkit.simulation.minority;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The order in which the members apply the numbered commands, which must explain each answer. */
final class Ledger {

  private final Verdict verdict;
  private final List<Long> commands = new ArrayList<>();
  private final BitSet applied = new BitSet();
  private final BitSet rejected = new BitSet();

  Ledger(Verdict verdict) {
    this.verdict = verdict;
  }

  /** Records that a member applies a command after {@code place} others. */
  void onApplied(int member, int place, long command) {
    if (place == commands.size()) {
      if (applied.get((int) command) || rejected.get((int) command)) {
        verdict.fail("I12", "command " + command + " is applied again, or after its rejection");
      }
      applied.set((int) command);
      commands.add(command);
    } else if (!isAt(place, command)) {
      verdict.fail("I7", "node " + member + " applies command " + command + " out of order");
    }
  }

  void onAnswered(long command, int place) {
    if (!isAt(place, command)) {
      verdict.fail("I11", "command " + command + " gets the result of another one");
    }
  }

  void onRejected(long command) {
    rejected.set((int) command);
    if (applied.get((int) command)) {
      verdict.fail("I12", "command " + command + " is rejected although it was applied");
    }
  }

  private boolean isAt(int place, long command) {
    return place < commands.size() && commands.get(place) == command;
  }

  /** Returns how many commands the foremost member has applied. */
  int size() {
    return commands.size();
  }

  long hash() {
    return commands.hashCode();
  }
}

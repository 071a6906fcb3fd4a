package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Tells a leader which commands of a {@link Forward} are urgent (rule C11). After its commands, the
 * message repeats the id of each urgent one with an empty payload. The leader of every release
 * ignores the second copy of an id (rule C2), so these <i>marks</i> reach no log, and need no
 * level.
 */
final class UrgentMarks {

  private static final byte[] EMPTY = new byte[0];
  private static final Comparator<CommandId> ORDER =
      Comparator.comparing(CommandId::origin)
          .thenComparingLong(CommandId::boot)
          .thenComparingLong(CommandId::sequence);

  private UrgentMarks() {}

  /** Returns the runs of one process, whose sequence numbers must rise, and then their marks. */
  static List<CommandRun> append(List<CommandRun> runs, Predicate<CommandRun> isUrgent) {
    List<CommandRun> all = new ArrayList<>(runs);
    for (CommandRun run : runs) {
      if (isUrgent.test(run)) {
        all.addAll(CommandList.numbered(run.id(0), Collections.nCopies(run.size(), EMPTY)).runs());
      }
    }
    return all;
  }

  /** Returns the ids that are marked. The marks begin where the sequence numbers stop rising. */
  static Set<CommandId> in(List<CommandRun> runs) {
    int first = 1;
    while (first < runs.size()
        && runs.get(first).firstSequence() > runs.get(first - 1).lastSequence()) {
      first++;
    }
    if (first >= runs.size()) {
      return Collections.emptySet();
    }
    Set<CommandId> marked = new TreeSet<>(ORDER);
    for (CommandRun run : runs.subList(first, runs.size())) {
      for (int index = 0; index < run.size(); index++) {
        if (run.command(index).payload().size() == 0) {
          marked.add(run.id(index));
        }
      }
    }
    return Collections.unmodifiableSet(marked);
  }
}

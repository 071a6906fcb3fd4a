package io.github.multipaxos;

import static io.github.multipaxos.model.ClusterConfiguration.NO_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tries all short changes while nodes 4 and 5 join the voters 1 to 3. Node 6 is unused. */
class MembershipEditExhaustiveTest {

  private static final int MAX_EDITS = Integer.getInteger("edits", 2); // 3 takes about 15 s
  private static final List<Integer> VOTERS = List.of(1, 2, 3);
  private static final ClusterConfiguration FIRST =
      ClusterConfiguration.first(VOTERS.stream().map(NodeId::of).toList());

  /** Replaces a node. An addition comes from 0, a removal goes to 0, a demotion to the same id. */
  private record Edit(int from, int to) {
    MembershipEdit apply(MembershipEdit edit) {
      if (from == 0) {
        return edit.add(to, "h:1");
      } else if (to == 0) {
        return edit.remove(from);
      }
      return from == to ? edit.addLearner(to, "h:1") : edit.replace(from, to, "h:1");
    }
  }

  private int accepted;

  @Test
  void losesAVoterOnlyIfItIsRemovedOrItsSuccessorVotes() {
    for (int joiners = 1; joiners <= 2; joiners++) {
      for (int replaced = 0; replaced <= joiners; replaced++) {
        for (int leavers = replaced; leavers <= 3; leavers++) {
          List<Edit> begun = new ArrayList<>();
          for (int i = 1; i <= joiners; i++) {
            begun.add(new Edit(i <= replaced ? i : 0, 3 + i));
          }
          for (int i = replaced + 1; i <= leavers; i++) {
            begun.add(new Edit(i, 0));
          }
          explore(next(FIRST, begun), begun, List.of());
        }
      }
    }
    assertThat(accepted).isGreaterThan(1_000);
  }

  private void explore(ClusterConfiguration pending, List<Edit> begun, List<Edit> edits) {
    try {
      MembershipEdit prefix = new MembershipEdit(pending);
      edits.forEach(it -> it.apply(prefix));
    } catch (IllegalArgumentException rejected) {
      return; // and so is every longer change
    }
    try {
      ClusterConfiguration end = next(pending, edits).completed(node -> 1);
      assertThat(flaw(concat(begun, edits), end)).as("%s, then %s", begun, edits).isEmpty();
      accepted++;
    } catch (IllegalArgumentException rejected) {
      // a further edit may make it valid
    }
    for (int i = 1; i < 7 * 7 && edits.size() < MAX_EDITS; i++) {
      explore(pending, begun, concat(edits, List.of(new Edit(i / 7, i % 7))));
    }
  }

  /** Unlike the configuration, this knows the whole history, and so who replaces whom. */
  private static String flaw(List<Edit> history, ClusterConfiguration end) {
    Set<Integer> dismissed = new HashSet<>();
    Map<Integer, Set<Integer>> successors = new HashMap<>();
    VOTERS.forEach(voter -> successors.put(voter, new HashSet<>(Set.of(voter))));
    for (Edit edit : history) {
      if (edit.to == 0 || edit.to == edit.from) {
        dismissed.add(edit.from);
      } else if (!VOTERS.contains(edit.to)) {
        successors.values().stream()
            .filter(it -> it.contains(edit.from))
            .forEach(it -> it.add(edit.to));
      }
    }
    successors.keySet().removeAll(dismissed);
    List<Integer> voters = end.membership().voters().stream().map(NodeId::value).toList();
    if (voters.size() < successors.size()) {
      return "shrinks to " + voters;
    }
    successors.values().removeIf(it -> it.stream().anyMatch(voters::contains));
    return successors.isEmpty() ? "" : "loses " + successors.keySet();
  }

  private static ClusterConfiguration next(ClusterConfiguration now, List<Edit> edits) {
    return now.towards(
        MembershipEdit.wanted(now, to -> edits.forEach(it -> it.apply(to))), NO_REQUEST);
  }

  private static List<Edit> concat(List<Edit> first, List<Edit> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}

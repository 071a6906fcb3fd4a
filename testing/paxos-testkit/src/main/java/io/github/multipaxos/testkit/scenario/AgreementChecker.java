package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.record.LogRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks safety across all nodes of a scenario, with access to every disk. A decree is chosen when
 * an accept quorum of disks has held votes for it in one ballot, whether or not any node knows it.
 */
class AgreementChecker {

  private final ChosenEpochs epochs;
  private final Map<SlotInBallot, Tally> tallies = new HashMap<>();
  private final Map<Long, Decree> chosen = new TreeMap<>();
  private final Set<CommandId> chosenCommands = new HashSet<>();
  private final Set<CommandId> rejected = new HashSet<>();
  private long handedThrough;

  private record SlotInBallot(long slot, Ballot ballot) {}

  /** The votes cast in one ballot for the one decree it proposes in a slot. */
  private record Tally(Decree decree, Set<NodeId> voters) {}

  AgreementChecker(Membership membership) {
    this.epochs = new ChosenEpochs(membership);
  }

  ChosenEpochs epochs() {
    return epochs;
  }

  /** Records a vote that has become durable, and checks rules A3 and P7. */
  void onDurable(NodeId node, LogRecord record) {
    if (record instanceof LogRecord.Voted voted) {
      Vote vote = voted.vote();
      Tally tally =
          tallies.computeIfAbsent(
              new SlotInBallot(voted.slot(), vote.ballot()),
              key -> new Tally(vote.decree(), new TreeSet<>()));
      require(
          tally.decree.equals(vote.decree()),
          "slot %s has two decrees in ballot %s",
          voted.slot(),
          vote.ballot());
      tally.voters.add(node);
      if (epochs.of(vote.ballot()).isAcceptQuorum(tally.voters)) {
        choose(voted.slot(), vote.decree());
        epochs.onChosen(voted.slot(), vote.ballot(), vote.decree());
      }
    }
  }

  private void choose(long slot, Decree decree) {
    Decree earlier = chosen.putIfAbsent(slot, decree);
    if (earlier != null) {
      require(
          earlier.equals(decree),
          "slot %s has two chosen decrees, %s and %s",
          slot,
          ValueFormatter.of(earlier),
          ValueFormatter.of(decree));
    } else if (decree instanceof Decree.CommandBatch batch) {
      batch.commands().forEach(this::choose);
    }
  }

  /**
   * Checks rule C3. A command may be chosen in several slots, because state machines apply it once
   * (rules C4 and C6).
   */
  private void choose(Command command) {
    chosenCommands.add(command.id());
    require(
        !rejected.contains(command.id()), "command %s was rejected", ValueFormatter.text(command));
  }

  /** Records that a client was told that its command will never be chosen (rule C1). */
  void onRejected(CommandId id, String name) {
    rejected.add(id);
    require(!chosenCommands.contains(id), "command %s is rejected but chosen", name);
  }

  /** Checks that a decree that a node treats as chosen is chosen (rule L3). */
  void onLearnt(NodeId node, long slot, Decree decree) {
    require(
        decree.equals(chosen.get(slot)),
        "node %s treats %s in slot %s as chosen, but no quorum of disks holds votes for it",
        node,
        ValueFormatter.of(decree),
        slot);
    handedThrough = Math.max(handedThrough, slot);
  }

  /** Returns the highest slot whose decree any client may have seen. */
  long handedThrough() {
    return handedThrough;
  }

  /**
   * Checks that the log of a node contains the chosen decree of every slot that the node has
   * applied, except for slots that were compacted, replaced by a snapshot, or lost (rule L4).
   */
  void check(ScriptedNode node) {
    RecoveredState memory = node.disk().rememberAll();
    long first = Math.max(memory.firstRetained(), memory.lacksThrough() + 1);
    for (long slot = first; slot <= node.handedThrough(); slot++) {
      checkHolds(node, slot, node.disk().decree(slot));
    }
    long marked = node.disk().readableThrough();
    for (long slot = first; slot <= marked; slot++) {
      checkHolds(node, slot, node.disk().durableDecree(slot));
    }
  }

  private void checkHolds(ScriptedNode node, long slot, Decree held) {
    require(
        held != null && held.equals(chosen.get(slot)),
        "the log of node %s holds %s in slot %s, where another decree is chosen",
        node.id(),
        held == null ? "nothing" : ValueFormatter.of(held),
        slot);
  }

  static void require(boolean holds, String sentence, Object... values) {
    if (!holds) {
      throw new SafetyViolation(String.format(sentence, values));
    }
  }
}

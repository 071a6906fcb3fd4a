package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.replicated.CommandTrail;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Determines the chosen decrees from the votes on the disks, and not from what any node believes.
 * Slots are chosen in any order; the decrees of the chosen prefix are passed on in slot order.
 */
final class GlobalLog {

  /** More than any window, and less than a flipped bit that a node can detect (rule A6). */
  private static final long MOST_SLOTS_AHEAD = 1 << 20;

  private final EpochHistory epochs;
  private final OperationTracker operations;
  private final BiConsumer<Long, Decree> inOrder;
  private final List<Ballots> slots = new ArrayList<>();
  private long chosenThrough;

  GlobalLog(EpochHistory epochs, OperationTracker operations, BiConsumer<Long, Decree> inOrder) {
    this.epochs = epochs;
    this.operations = operations;
    this.inOrder = inOrder;
  }

  /** Checks invariants I2 and I5 when a leader sends an {@code Accept}. */
  void onAccept(NodeId leader, Ballot ballot, long slot, Decree decree) {
    require(ballot.node().equals(leader), "I5", "node %s proposes in ballot %s", leader, ballot);
    slot(slot).propose(ballot, decree);
  }

  /** Records a vote that is durable. Checks invariants I1, I8 and I23. */
  void onVote(NodeId node, Ballot ballot, long slot, Decree decree) {
    require(
        slot - slots.size() <= MOST_SLOTS_AHEAD,
        "I23",
        "node %s votes in slot %s, but leaders have proposed decrees up to slot %s only",
        node,
        slot,
        slots.size());
    epochs.requireVoter(node, ballot, slot);
    if (slot(slot).vote(node, ballot, decree)) {
      epochs.requireBeforeStop(ballot, slot);
      choose(decree);
    }
  }

  private Ballots slot(long slot) {
    while (slots.size() < slot) {
      slots.add(new Ballots(slots.size() + 1L, epochs));
    }
    return slots.get((int) slot - 1);
  }

  private void choose(Decree decree) {
    if (decree instanceof CommandBatch batch) {
      for (Command command : batch.commands()) {
        if (!CommandTrail.isAnnouncement(command)) {
          operations.onChosen(NumberedCommand.number(command.payload().buffer()));
        }
      }
    }
    while (chosenThrough < slots.size() && slot(chosenThrough + 1).chosen() != null) {
      chosenThrough++;
      Decree next = slot(chosenThrough).chosen();
      inOrder.accept(chosenThrough, next);
      epochs.onChosen(chosenThrough, next);
      if (next instanceof StopSign) {
        requireNothingChosenAfter(chosenThrough);
      }
    }
  }

  /** Checks invariant I8 when a stop sign joins the chosen prefix. */
  private void requireNothingChosenAfter(long stopSlot) {
    for (Ballots later : slots.subList((int) stopSlot, slots.size())) {
      require(
          later.chosen() == null,
          "I8",
          "slot %s has a stop sign, and %s is chosen in a later slot",
          stopSlot,
          later.chosen());
    }
  }

  /** Returns whether the node's vote in that ballot is on its disk. */
  boolean hasVoted(NodeId node, Ballot ballot, long slot) {
    return slot(slot).hasVoted(node, ballot);
  }

  /** Returns whether the slot is chosen. */
  boolean isChosen(long slot) {
    return slot <= chosenThrough || slot(slot).chosen() != null;
  }

  /** Returns the chosen decree of a slot; empty if there is none yet. */
  Optional<Decree> chosen(long slot) {
    return slot > slots.size() ? Optional.empty() : Optional.ofNullable(slot(slot).chosen());
  }

  /** Checks invariant I7: a decree that a node treats as chosen is chosen. */
  void requireChosen(NodeId node, long slot, Decree decree) {
    Decree chosen = slot(slot).chosen();
    require(
        chosen != null && (chosen == decree || chosen.equals(decree)),
        "I7",
        "node %s treats %s as chosen in slot %s, but %s is chosen",
        node,
        decree,
        slot,
        chosen == null ? "nothing" : chosen);
  }

  /** Returns the last slot of the chosen prefix. */
  long chosenThrough() {
    return chosenThrough;
  }
}

package io.github.multipaxos.node.guard;

import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.epoch.Tie;
import io.github.multipaxos.wrapper.Sampler;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether this node's state is disputed (rule BD8). A dispute is open between the notes
 * {@code DISPUTED} and {@code SETTLED}. For the node that has seen the tie, it begins earlier. No
 * snapshot is taken meanwhile, so none needs to record it. Thread-safe.
 */
public final class Dispute {

  private final AppliedResults results;
  private Consumer<Optional<String>> listener = reason -> {};
  private @Nullable Tie seen;
  private @Nullable Tie logged;
  private long loggedSlot;
  private long agreedSlot;

  /** The newest hash of this node, unless its digest is a sample from before the dispute. */
  private StateHash fresh = StateHash.NONE;

  private volatile @Nullable String reason;

  Dispute(AppliedResults results) {
    this.results = results;
  }

  /** Has the reason passed on when it changes, before the next command is applied. */
  public synchronized void listen(Consumer<Optional<String>> next) {
    listener = next;
  }

  public boolean isOpen() {
    return reason != null;
  }

  /** Returns what an operator must know, while the dispute is open. */
  public Optional<String> reason() {
    return Optional.ofNullable(reason);
  }

  /** Reports the latest tie that this node has seen as the leader, which may be settled by now. */
  public synchronized void onSeen(Tie tie) {
    if (!isOpen() && tie.slot() > agreedSlot) {
      seen = tie;
      publish(tie);
    }
  }

  /** Returns the tie that this node has seen, until the log has a note of it. */
  public synchronized Optional<Tie> unlogged() {
    return Optional.ofNullable(seen);
  }

  /** Returns the tie of the note that has opened the dispute. */
  public synchronized Optional<Tie> logged() {
    return Optional.ofNullable(logged);
  }

  /** Applies a note of any kind. */
  synchronized void onNote(ClusterNote note, long slot) {
    if (note.kind() == ClusterNote.Kind.DISPUTED && logged == null) {
      Tie tie = new Tie(note.value(), note.detail());
      seen = null;
      logged = tie;
      loggedSlot = slot;
      fresh = StateHash.NONE;
      if (tie.parts().equals(EnumSet.of(HashPart.RESULTS))) {
        results.retain(tie.slot());
      }
      publish(tie);
    } else if (note.kind() == ClusterNote.Kind.SETTLED
        && logged != null
        && logged.slot() == note.value()) {
      end(note.detail());
    }
  }

  /** A snapshot from after the note was taken after the end of its dispute. */
  synchronized void onRestored(long slot) {
    if (logged != null) {
      end(slot);
    }
  }

  private void end(long slot) {
    logged = null;
    agreedSlot = slot;
    results.retain(0);
    reason = null;
    listener.accept(reason());
  }

  synchronized void onHashed(StateHash own, long sampleSlot) {
    fresh = sampleSlot == Sampler.PRESENT || sampleSlot >= loggedSlot ? own : StateHash.NONE;
  }

  /**
   * Returns whether the hash of a majority ends the dispute. Equal digests do, unless they are
   * samples from before it. Without them, the hash must have all disputed parts.
   *
   * @param uncompared the parts in which this node could not be compared with that hash
   */
  public synchronized boolean isSettledBy(StateHash agreed, Set<HashPart> uncompared) {
    if (logged == null || agreed.slot() < loggedSlot) {
      return false;
    }
    Set<HashPart> equal = EnumSet.allOf(HashPart.class);
    equal.removeIf(part -> !part.isIn(agreed) || uncompared.contains(part));
    if (!HashPart.DIGEST.isComparable(agreed, new StateHash(agreed.slot(), fresh.basis(), 0))) {
      equal.remove(HashPart.DIGEST);
    }
    return equal.contains(HashPart.DIGEST) || equal.containsAll(logged.parts());
  }

  private void publish(Tie tie) {
    reason =
        "the state is disputed: the replicas differ "
            + tie.text()
            + ", and a witness cannot decide, so none serves. Roll back the replica that has a new"
            + " release, or remove the wrong replica with 'paxos members remove'. If the dispute"
            + " outlasts the rollback, a snapshot or a store on disk has the wrong state; see"
            + " PaxosStateDisputed in the runbook";
    listener.accept(reason());
  }
}

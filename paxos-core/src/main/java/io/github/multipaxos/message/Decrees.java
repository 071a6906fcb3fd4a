package io.github.multipaxos.message;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.PrefixHash;
import java.util.List;

/**
 * Response to a {@link Fetch}: chosen decrees of consecutive slots, as many as fit into a message.
 *
 * @param firstSlot the slot of the first decree
 * @param decrees the decrees; empty if the sender has none of the requested ones
 * @param chosenThrough the sender's commit index
 * @param firstRetained the first slot whose decree the sender still has. Lower slots are available
 *     only in a snapshot (rule L9)
 * @param prefix the sender's hash of all decrees before {@code firstSlot}. If the sender has no
 *     hash that ends exactly before {@code firstSlot}, it sends one that ends at an earlier slot.
 *     The receiver compares the hash with its own to detect diverged logs (rule L13)
 */
public record Decrees(
    long firstSlot, List<Decree> decrees, long chosenThrough, long firstRetained, PrefixHash prefix)
    implements Message.CatchUpMessage {
  /** Takes an unmodifiable copy of the decrees. */
  public Decrees {
    decrees = List.copyOf(decrees);
  }

  /** Creates a response without the hash that lets the receiver compare the two nodes' logs. */
  public Decrees(long firstSlot, List<Decree> decrees, long chosenThrough, long firstRetained) {
    this(firstSlot, decrees, chosenThrough, firstRetained, PrefixHash.NONE);
  }

  /**
   * Creates a response without a {@linkplain PrefixHash prefix hash}, for a sender whose log still
   * starts at slot 1.
   */
  public Decrees(long firstSlot, List<Decree> decrees, long chosenThrough) {
    this(firstSlot, decrees, chosenThrough, 1);
  }

  @Override
  public long bytes() {
    return 64 + decrees.stream().mapToLong(Decree::bytes).sum();
  }
}

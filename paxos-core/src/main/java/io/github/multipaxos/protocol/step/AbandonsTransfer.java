package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;

/**
 * The node stops fetching a snapshot from a peer that does not answer (rule L9).
 *
 * @param from the peer
 * @param snapshot the snapshot, or {@link SnapshotId#NONE} if no part has arrived
 * @param storedBytes how many bytes are kept, so that another peer can send the rest
 */
public record AbandonsTransfer(NodeId from, SnapshotId snapshot, long storedBytes)
    implements Notice {
  @Override
  public String toString() {
    return "gives up a snapshot transfer, the peer does not answer from="
        + from
        + " slot="
        + snapshot.slot()
        + " stored_bytes="
        + storedBytes;
  }
}

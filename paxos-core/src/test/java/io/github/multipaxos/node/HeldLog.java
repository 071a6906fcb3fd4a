package io.github.multipaxos.node;

import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.SnapshotStore;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A log in which no record becomes durable. It is never read. */
public final class HeldLog implements DurableLog {

  private final ListedSnapshots snapshots = new ListedSnapshots();

  @Override
  public Identity open(
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay,
      FailureListener listener) {
    return new Identity(cluster, node, 1, Boots.latest(1, 7));
  }

  @Override
  public void append(List<LogRecord> more, Runnable whenDurable) {}

  @Override
  public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) {
    throw new AssertionError("this log must not be read");
  }

  @Override
  public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) {
    throw new AssertionError("this log must not be read");
  }

  @Override
  public long storedBytes(long firstSlot, long throughSlot) {
    return 0;
  }

  @Override
  public void compact(long throughSlot) {
    throw new AssertionError("the node loop must not compact the log itself");
  }

  @Override
  public SnapshotStore snapshots() {
    return snapshots;
  }

  @Override
  public Epoch firstEpoch() {
    return Epoch.first(Set.of());
  }

  @Override
  public PeerMemory peers() {
    throw new AssertionError("the node loop must not use the list of peers");
  }

  @Override
  public void close() {}
}

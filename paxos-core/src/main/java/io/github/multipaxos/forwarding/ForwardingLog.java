package io.github.multipaxos.forwarding;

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
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Forwards every call to another log. A subclass overrides the methods whose behavior it changes,
 * for example to measure appends, or to inject failures in a test.
 *
 * <p>Extend this class instead of implementing the interface, so that the interface's default
 * methods are forwarded too. A subclass that changes {@link #append} usually has to change {@link
 * #appendNow} in the same way.
 */
public abstract class ForwardingLog implements DurableLog {

  /** The log that receives the calls. */
  protected final DurableLog log;

  /** Creates a log that forwards to the given one. */
  protected ForwardingLog(DurableLog log) {
    this.log = log;
  }

  @Override
  public Identity open(
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay,
      FailureListener listener)
      throws IOException {
    return log.open(cluster, node, voters, replay, listener);
  }

  @Override
  public void append(List<LogRecord> records, Runnable whenDurable) {
    log.append(records, whenDurable);
  }

  @Override
  public void appendNow(List<LogRecord> records, Runnable whenDurable) {
    log.appendNow(records, whenDurable);
  }

  @Override
  public void reportSyncs(SyncListener listener) {
    log.reportSyncs(listener);
  }

  @Override
  public boolean isStalled() {
    return log.isStalled();
  }

  @Override
  public List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return log.read(firstSlot, throughSlot, maxBytes);
  }

  @Override
  public List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) throws IOException {
    return log.readVotes(firstSlot, throughSlot, maxBytes);
  }

  @Override
  public long storedBytes(long firstSlot, long throughSlot) {
    return log.storedBytes(firstSlot, throughSlot);
  }

  @Override
  public void compact(long throughSlot) throws IOException {
    log.compact(throughSlot);
  }

  @Override
  public SnapshotStore snapshots() {
    return log.snapshots();
  }

  @Override
  public Epoch firstEpoch() {
    return log.firstEpoch();
  }

  @Override
  public PeerMemory peers() {
    return log.peers();
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}

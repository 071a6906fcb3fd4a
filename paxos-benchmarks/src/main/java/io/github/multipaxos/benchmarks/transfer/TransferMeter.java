package io.github.multipaxos.benchmarks.transfer;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;

/** Notes when the messages of the node that catches up come and go. */
final class TransferMeter extends ForwardingTransport {

  private boolean hasBegun;
  private long firstRequestNanos;
  private long lastDataNanos;
  private long heartbeatNanos;
  private long longestGapNanos;
  private int disconnects;

  TransferMeter(Transport transport) {
    super(transport);
  }

  @Override
  public void send(NodeId to, Message message) {
    if (message instanceof Fetch) {
      begin();
    }
    super.send(to, message);
  }

  private synchronized void begin() {
    if (!hasBegun) {
      hasBegun = true;
      firstRequestNanos = System.nanoTime();
      heartbeatNanos = firstRequestNanos;
    }
  }

  @Override
  public boolean receive(NodeId from, Message message) {
    note(message);
    return super.receive(from, message);
  }

  private synchronized void note(Message message) {
    long now = System.nanoTime();
    if (hasBegun) {
      longestGapNanos = Math.max(longestGapNanos, now - heartbeatNanos);
    }
    if (message instanceof Message.Heartbeat) {
      heartbeatNanos = now;
    } else if (message instanceof SnapshotPart
        || (message instanceof Decrees answer && !answer.decrees().isEmpty())) {
      lastDataNanos = now;
    }
  }

  @Override
  public void disconnected(NodeId peer, String reason) {
    synchronized (this) {
      disconnects++;
    }
    super.disconnected(peer, reason);
  }

  /** Returns the result of a transfer that has ended. */
  synchronized Transfer.Result result(long dataBytes, long carriedBytes) {
    return new Transfer.Result(
        dataBytes, carriedBytes, lastDataNanos - firstRequestNanos, longestGapNanos, disconnects);
  }
}

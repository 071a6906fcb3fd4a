package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.protocol.step.ProtocolConfig;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Packs waiting commands into batches. A batch for a slot contains commands of this node's clients
 * and commands forwarded by other nodes; for fairness, successive batches alternate which of the
 * two sources has priority. A batch for a {@code Forward} contains only commands of this node's
 * clients. The batcher never delays a batch to fill it. Batches still grow under load, because
 * commands queue up while the leader is at its in-flight limit.
 */
final class Batcher {

  private final Proposals proposals;
  private final ForwardedCommands forwardedCommands;
  private final int batchBytes;
  private final long windowBytes;
  private boolean isForwardedFirst;

  /** A batch being filled. */
  private static final class OpenBatch {
    private final List<Command> commands = new ArrayList<>();
    private long bytes;
  }

  Batcher(ProtocolConfig config, Proposals proposals, ForwardedCommands forwardedCommands) {
    this.proposals = proposals;
    this.forwardedCommands = forwardedCommands;
    this.batchBytes = config.limits().batchBytes();
    this.windowBytes = config.limits().windowBytes();
  }

  /** Returns the commands for this leader's next slot; empty if none are queued. */
  List<Command> forSlot(Ballot ballot, long tick) {
    OpenBatch batch = new OpenBatch();
    isForwardedFirst = !isForwardedFirst;
    if (isForwardedFirst) {
      takeForwarded(batch);
      takeOwn(batch, ballot, tick);
    } else {
      takeOwn(batch, ballot, tick);
      takeForwarded(batch);
    }
    return batch.commands;
  }

  /**
   * Returns the commands for the next {@code Forward} to the leader of {@code ballot}. Empty if no
   * commands are queued, or if the commands in flight have reached {@code windowBytes}. The bytes
   * in flight are limited because the transport drops messages when its send queue is full, and
   * retransmitting a command takes far longer than holding it back here.
   */
  List<Command> forLeader(Ballot ballot, long tick) {
    OpenBatch batch = new OpenBatch();
    if (proposals.inFlightBytes() < windowBytes) {
      takeOwn(batch, ballot, tick);
    }
    return batch.commands;
  }

  private void takeOwn(OpenBatch batch, Ballot ballot, long tick) {
    while (fits(batch, proposals.peekWaiting())) {
      add(batch, proposals.submit(ballot, tick));
    }
  }

  private void takeForwarded(OpenBatch batch) {
    Command next = forwardedCommands.peek();
    while (fits(batch, next)) {
      add(batch, next);
      forwardedCommands.remove();
      next = forwardedCommands.peek();
    }
  }

  private boolean fits(OpenBatch batch, @Nullable Command next) {
    return next != null && (batch.commands.isEmpty() || batch.bytes + next.bytes() <= batchBytes);
  }

  private static void add(OpenBatch batch, Command command) {
    batch.commands.add(command);
    batch.bytes += command.bytes();
  }
}

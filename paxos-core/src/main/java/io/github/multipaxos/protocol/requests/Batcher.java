package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.protocol.step.GrantMark;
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
    private final List<CommandRun> runs = new ArrayList<>(2);
    private long bytes;
    private int places = Integer.MAX_VALUE;
  }

  Batcher(ProtocolConfig config, Proposals proposals, ForwardedCommands forwardedCommands) {
    this.proposals = proposals;
    this.forwardedCommands = forwardedCommands;
    this.batchBytes = config.limits().batchBytes();
    this.windowBytes = config.limits().windowBytes();
  }

  /** Returns the commands for this leader's next slot; empty if none are queued. */
  List<CommandRun> forSlot(Ballot ballot, long tick) {
    OpenBatch batch = new OpenBatch();
    takeInOrder(batch, ballot, tick);
    return batch.runs;
  }

  /**
   * Returns the commands for this leader's next slot while a member paces (rule C11): the urgent
   * ones, and then as many others as the allowance has room for.
   */
  List<CommandRun> forPacedSlot(Ballot ballot, long tick, Allowance allowance) {
    int available = allowance.available(tick);
    OpenBatch batch = new OpenBatch();
    takeForwardedUrgent(batch);
    takeOwnUrgent(batch, ballot, tick);
    allowance.spendOnUrgent(Integer.MAX_VALUE - batch.places);
    // A small command must not overtake an earlier urgent one for which this batch has no room.
    if (available > 0 && proposals.peekUrgent() == null && forwardedCommands.peekUrgent() == null) {
      batch.places = available;
      takeInOrder(batch, ballot, tick);
      allowance.spend(available - batch.places);
    }
    return batch.runs;
  }

  private void takeInOrder(OpenBatch batch, Ballot ballot, long tick) {
    isForwardedFirst = !isForwardedFirst;
    if (isForwardedFirst) {
      takeForwarded(batch);
      takeOwn(batch, ballot, tick);
    } else {
      takeOwn(batch, ballot, tick);
      takeForwarded(batch);
    }
  }

  /**
   * Returns the commands for the next {@code Forward} to the leader of {@code ballot}. Empty if no
   * commands are queued, or if the commands in flight have reached {@code windowBytes}. The bytes
   * in flight are limited because the transport drops messages when its send queue is full, and
   * retransmitting a command takes far longer than holding it back here. Urgent commands have room
   * for a further batch, because those in flight may be waiting for a pacing member.
   */
  List<CommandRun> forLeader(Ballot ballot, long tick) {
    proposals.rejectMarked();
    OpenBatch batch = new OpenBatch();
    if (proposals.inFlightBytes() < windowBytes) {
      takeOwn(batch, ballot, tick);
    } else if (proposals.urgentInFlightBytes() < batchBytes) {
      takeOwnUrgent(batch, ballot, tick);
    }
    return batch.runs;
  }

  private void takeOwn(OpenBatch batch, Ballot ballot, long tick) {
    int count = fitting(batch, proposals.peekWaiting());
    while (count > 0) {
      GrantMark mark = proposals.peekMark();
      CommandRun run = proposals.submit(count, ballot, tick);
      if (mark != null) {
        batch.runs.add(mark.noteFor(run));
        batch.bytes += batch.runs.getLast().bytes();
      }
      add(batch, run);
      count = fitting(batch, proposals.peekWaiting());
    }
  }

  private void takeForwarded(OpenBatch batch) {
    int count = fitting(batch, forwardedCommands.peek());
    while (count > 0) {
      add(batch, forwardedCommands.remove(count));
      count = fitting(batch, forwardedCommands.peek());
    }
  }

  private void takeOwnUrgent(OpenBatch batch, Ballot ballot, long tick) {
    int count = fitting(batch, proposals.peekUrgent());
    while (count > 0) {
      add(batch, proposals.submitUrgent(count, ballot, tick));
      count = fitting(batch, proposals.peekUrgent());
    }
  }

  private void takeForwardedUrgent(OpenBatch batch) {
    int count = fitting(batch, forwardedCommands.peekUrgent());
    while (count > 0) {
      add(batch, forwardedCommands.removeUrgent(count));
      count = fitting(batch, forwardedCommands.peekUrgent());
    }
  }

  /** Returns how many of the next commands fit. The first command of a batch always does. */
  private int fitting(OpenBatch batch, @Nullable CommandRun next) {
    if (next == null) {
      return 0;
    }
    int count = Math.max(batch.runs.isEmpty() ? 1 : 0, next.countWithin(batchBytes - batch.bytes));
    return Math.min(count, batch.places);
  }

  private static void add(OpenBatch batch, CommandRun run) {
    batch.runs.add(run);
    batch.bytes += run.bytes();
    batch.places -= run.size();
  }
}

package io.github.multipaxos.protocol.step;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Vow;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import java.util.List;

/**
 * The actions that one call of {@code ProtocolCore.step} requests, as data. An {@code
 * EffectDispatcher} decides in which order they are carried out; the elements of each list keep
 * their order.
 *
 * @param messages messages that do not depend on a disk write and may be sent at once; none is for
 *     the node itself
 * @param records records that must be durable before the messages in {@code vows} are sent
 * @param vows the prepare, promise and accepted messages, to send when the records are durable. A
 *     message addressed to the node itself is returned to it as an {@link Event.Received}
 * @param chosen newly chosen decrees, in slot order. The list skips slots only if an installed
 *     snapshot covers them, or if their decrees are applied directly from the log ({@link
 *     StorageTask.Resume})
 * @param reads the ids of the reads that may run once the chosen decrees of this step and of all
 *     earlier steps are applied
 * @param leasedReads reads that wait for the same decrees as {@code reads}, and whose results are
 *     valid only if they finish before the lease expires
 * @param failedReads the ids of the reads that timed out, or failed because the node is closing
 * @param outcomes the outcomes of proposals that have failed: rejected or unknown
 * @param readBacks decrees to read from the log and send to a peer
 * @param voteReads votes to read from the log when all records so far are durable
 * @param storageTasks work on snapshots and on the log, to be started in this order
 * @param notices protocol events, for operators, metrics and tests
 */
public record Effects(
    List<Envelope<Message>> messages,
    List<LogRecord> records,
    List<Envelope<Vow>> vows,
    List<ChosenDecree> chosen,
    List<Long> reads,
    List<LeasedRead> leasedReads,
    List<Long> failedReads,
    List<Outcome> outcomes,
    List<ReadBack> readBacks,
    List<VoteRead> voteReads,
    List<StorageTask> storageTasks,
    List<Notice> notices) {

  /**
   * A chosen decree.
   *
   * @param slot its slot
   * @param decree the decree
   */
  public record ChosenDecree(long slot, Decree decree) {}

  /**
   * A read that a leader runs under its lease (rule R8).
   *
   * @param read the id of the read
   * @param endTick the tick at which the lease expires; if the query finishes in this tick or
   *     later, the read must be retried
   */
  public record LeasedRead(long read, long endTick) {}

  /**
   * Decrees that a peer has requested. The node reads as many from its log as fit into a message,
   * and sends them as {@link Decrees}.
   *
   * @param to the peer
   * @param firstSlot the first slot to read
   * @param throughSlot the last slot to read, not above the commit index (rule L6); less than
   *     {@code firstSlot} if the log has none of the decrees, in which case the response is empty
   * @param chosenThrough this node's commit index, to include in the response
   * @param firstRetained the first slot that this node's log has, to include in the response
   */
  public record ReadBack(
      NodeId to, long firstSlot, long throughSlot, long chosenThrough, long firstRetained) {}

  /**
   * A request to load accepted entries (votes) that a phase 1 response must include, but that are
   * not in memory (rule A9). The node reads the votes from its log and returns them as an {@link
   * Event.VotesRead}. If the log is temporarily unreadable, the node drops the request, and the
   * candidate retransmits its prepare.
   *
   * @param to the candidate
   * @param prepare the candidate's request
   * @param firstSlot the first slot to read
   * @param throughSlot the last slot to read; this node has voted in each slot of the range
   * @param maxBytes the maximum size of the votes to read, in bytes, unless the first vote alone is
   *     larger
   */
  public record VoteRead(
      NodeId to, Prepare prepare, long firstSlot, long throughSlot, long maxBytes) {}
}

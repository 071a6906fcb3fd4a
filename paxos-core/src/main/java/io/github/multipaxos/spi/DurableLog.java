package io.github.multipaxos.spi;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Stores the records of a node durably: its promises, its votes, and the decrees that it has
 * learnt.
 *
 * <p>An implementation need not understand Paxos. It must keep the records in order, must never
 * lose a record after it has reported the record durable, and must find decrees by their slot.
 * {@code DurableLogConformance} in the test kit checks these three requirements.
 */
public interface DurableLog extends AutoCloseable {

  /**
   * Opens the log, or creates it if it does not exist, and passes every surviving record to {@code
   * replay}, oldest first. Called once, before any other method but {@link #absence}, by the thread
   * that starts the node.
   *
   * <p><b>Damage.</b> Where durable records are damaged or missing, {@code replay} receives a
   * {@link LogRecord.Lost} in their place. After the {@code Lost} record, and before any record of
   * a later append, {@code replay} also receives a {@link LogRecord.Reached} with the highest
   * ballot and slot that the lost records could have contained (rules D5 and D6). If the log cannot
   * determine the highest ballot and slot that the lost records could have contained, this method
   * must fail.
   *
   * <p><b>Durability.</b> On return every replayed record is durable: records found only in the
   * page cache of the operating system have been synced again (rule D3). The tail of a write that a
   * crash interrupted, and that was never reported durable, is dropped.
   *
   * <p><b>Identity.</b> The boot count of the returned identity is durable, and higher than the
   * boot count of any earlier call. This call also generates a random number that identifies this
   * boot and stores it durably. The identity also contains the random ids of earlier boots, as many
   * as {@link io.github.multipaxos.model.Boots} keeps (rule N1).
   *
   * <p><b>Voters.</b> A new log durably records the voters before this method returns. Opening an
   * existing log fails if {@code voters} differs from the voters that the log has recorded (rule
   * N6). The {@code voters} argument is checked only until the first configuration change; after
   * that, the latest configuration in the log defines the voters.
   *
   * @param cluster the cluster that the log must belong to
   * @param node the node that the log must belong to
   * @param voters the ids of the cluster's initial voters, including this node; empty if this node
   *     joins an existing cluster
   * @param replay receives the records; an exception that it throws cancels the call
   * @param listener is notified of failures after opening
   * @throws IOException if the log cannot be opened, belongs to another cluster or node, has
   *     recorded other voters, is in use by another process, or is so damaged that the highest
   *     promised ballot cannot be determined. The exception message names the file and tells the
   *     operator what to do
   */
  Identity open(
      ClusterId cluster,
      NodeId node,
      Set<NodeId> voters,
      Consumer<LogRecord> replay,
      FailureListener listener)
      throws IOException;

  /**
   * Says where the log is missing, such as {@code /data contains no log}, if {@link #open} would
   * create a new one. Writes nothing. Called before {@code open} for a node that must not begin
   * with an empty log. If a log does not implement this method, such a node opens it, and refuses
   * to start when it finds it empty.
   *
   * @throws IOException if the storage cannot be read
   */
  default Optional<String> absence() throws IOException {
    return Optional.empty();
  }

  /**
   * Returns the file that an operator creates to let a member with an empty log found a cluster.
   * The node waits for that file, and deletes it. Choose a place on the volume of the log. Called
   * after {@link #open}.
   *
   * <p>A log in memory needs none. Every durable log should name one, and a wrapper of a log must
   * pass this call on: without a file, first members that have all lost their logs found a new,
   * empty cluster, unless they run with {@link io.github.multipaxos.PaxosNode.Builder#existing}.
   */
  default Optional<Path> foundingFile() {
    return Optional.empty();
  }

  /**
   * Returns what {@link #firstEpoch} will return once this log is open; empty if there is no log
   * yet, or it cannot tell. Writes nothing. Called before {@link #open}, so that a first member
   * that has missed every membership change can be started with the addresses of later members
   * (rule N6). If a log does not implement this method, {@code open} refuses that member list.
   */
  default Optional<Epoch> peekFirstEpoch() {
    return Optional.empty();
  }

  /**
   * Appends the records in order and returns without waiting for the disk. {@code whenDurable} runs
   * once these records, and all records appended before, would survive a power failure. Callbacks
   * run one at a time, in the order of the calls, on a thread of the log. If {@code records} is
   * empty, the callback runs after the callbacks of earlier calls, without an additional sync.
   *
   * <p>Called only by the protocol thread. The log must accept records while a sync is in progress.
   * It may block the caller only if a documented limit of unwritten bytes is reached.
   *
   * <p><b>Failure.</b> If the log can no longer guarantee durability, it notifies its {@link
   * FailureListener} and never runs another callback. This method does not throw; after a failure
   * the log ignores further records.
   *
   * <p><b>Shortage.</b> If the log lacks a resource, such as disk space, and has lost nothing, it
   * does not fail. It keeps the records queued, returns true from {@link #isStalled}, and writes
   * them when the shortage has ended.
   */
  void append(List<LogRecord> records, Runnable whenDurable);

  /**
   * Appends records as {@link #append} does, for a caller that has nothing else to do and can wait
   * for the disk for a short time. If no other write is in progress and the disk has been fast
   * recently, the log may make the records durable and run all due callbacks on the calling thread
   * before it returns. This saves two thread switches. If the disk becomes slow, the log must go
   * back to writing on its own thread. The node calls it only in a cluster with one voter, because
   * a write that hangs would stop its heartbeats.
   */
  default void appendNow(List<LogRecord> records, Runnable whenDurable) {
    append(records, whenDurable);
  }

  /**
   * Sets a listener that the log notifies of each sync, for metrics. Called once, after {@link
   * #open} and before the first append. Optional: if a log does not notify the listener, the node
   * has no metrics about syncs.
   */
  default void reportSyncs(SyncListener listener) {}

  /**
   * Returns whether appended records cannot be written because of a resource shortage. While the
   * log is stalled, the node processes no events, as if it were paused, so that no more records
   * accumulate. Called often, by any thread.
   */
  default boolean isStalled() {
    return false;
  }

  /**
   * Reads the decrees of consecutive slots, beginning with {@code firstSlot}. For each slot it
   * returns the decree of the latest {@link LogRecord.Voted} or {@link LogRecord.Learnt}. Called by
   * any thread, concurrently with appends; blocks on disk I/O.
   *
   * <p>Returns fewer decrees than requested if the next slot has no durable record, or if the
   * decrees would exceed {@code maxBytes}; but returns at least one, however large. The caller
   * requests only slots whose chosen decree is durable in this log (rule D4). For any other slot
   * the result may be a decree that was accepted but never chosen.
   *
   * @throws ShortageException if the log cannot be read at the moment; the caller retries
   * @throws IOException if a record cannot be read or its checksum is wrong; the message names the
   *     file and the offset
   */
  List<Decree> read(long firstSlot, long throughSlot, long maxBytes) throws IOException;

  /**
   * Reads votes of consecutive slots, beginning with {@code firstSlot}: for each slot the vote of
   * the latest {@link LogRecord.Voted}, even if a later {@link LogRecord.Learnt} exists. The other
   * rules of {@link #read} apply. The node calls this to answer a prepare, for votes above its
   * commit index that it no longer holds in memory (rule A9).
   *
   * @throws ShortageException if the log cannot be read at the moment; the caller retries
   * @throws IOException if a record cannot be read or fails its checksum; the message names the
   *     file and the offset
   */
  List<Vote> readVotes(long firstSlot, long throughSlot, long maxBytes) throws IOException;

  /**
   * Returns how many bytes of storage the records of these slots take, including padding and all
   * other data written between them. The node takes a snapshot when this size, for the slots since
   * its last snapshot, reaches {@link io.github.multipaxos.PaxosConfig#snapshotBytes()}. The result
   * may be an estimate, but must not be too low, or snapshots are taken too late. A log without
   * storage overhead may return 0, because the node counts the bytes of the decrees itself.
   *
   * <p>Called by any thread. The node calls this method more often as the next snapshot approaches,
   * but at most once per 16 applied slots. Must not wait for the disk. To schedule its next call of
   * this method, the node assumes that the log adds at most 32 KiB of overhead per slot.
   */
  long storedBytes(long firstSlot, long throughSlot);

  /**
   * Allows the log to delete its records of all slots up to {@code throughSlot} (rule L8). Before
   * it calls this method, the node appends a {@link LogRecord.Compacted} record for that slot,
   * appends its promised ballot and commit index again, and waits until all of these are durable.
   * Called by any thread; blocks on disk I/O.
   *
   * <p>The log decides how much it deletes, and when. The log must keep the records of slots above
   * {@code throughSlot}, the {@code Compacted} record for {@code throughSlot}, and every record
   * after that one. Deleting must leave no gap in the sequence of records that the log replays.
   *
   * @throws ShortageException if not everything could be deleted; a later call deletes the rest
   * @throws IOException if the disk fails. After a disk failure the node stops, even though a
   *     failed compaction loses no record that is still needed
   */
  void compact(long throughSlot) throws IOException;

  /**
   * Compacts as {@link #compact(long)} does, and tells a log that reuses freed space how much of it
   * to keep. The node calls this method.
   *
   * @param expectedBytes by about how many bytes the log will grow before the next compaction; 0 if
   *     that is not known
   */
  default void compact(long throughSlot, long expectedBytes) throws IOException {
    compact(throughSlot);
  }

  /** Returns the store of the snapshots that belong to this log. Called after {@link #open}. */
  SnapshotStore snapshots();

  /**
   * Returns the store for the identities of this node's peers. The store is in the same data
   * directory as the log records, so that neither is lost or copied without the other. Called after
   * {@link #open}, by any thread.
   */
  PeerMemory peers();

  /**
   * Returns the store for small facts about this node, if the log has one. Called after {@link
   * #open}, by any thread. Without it, a node that restarts does not know which commands it had
   * applied, and cannot refuse to skip them.
   */
  default Optional<LocalFacts> facts() {
    return Optional.empty();
  }

  /**
   * Returns what removes every copy of old records, if the log can do that. Called after {@link
   * #open}, by any thread. Without it, an erasure only compacts the log, and its answer says that
   * old records may remain.
   */
  default Optional<LogEraser> eraser() {
    return Optional.empty();
  }

  /**
   * Returns the voters that the log recorded when it was created (rule N6). Later membership
   * changes do not affect the result. Called after {@link #open}, by any thread.
   */
  Epoch firstEpoch();

  /**
   * Makes everything appended durable, runs the callbacks that are due, and releases the log, so
   * that another process can open it.
   */
  @Override
  void close() throws IOException;

  /**
   * Receives a notification before and after each sync. Its methods are called on the thread that
   * writes, never two at the same time, and must return at once.
   */
  interface SyncListener {
    /** Called before the log writes and syncs a group of appended records. */
    default void syncBegins() {}

    /**
     * Called when a group of records has become durable, before their callbacks run. Not called if
     * the log has failed.
     *
     * @param bytes the number of bytes written
     */
    default void syncEnds(long bytes) {}
  }

  /** Receives notifications of log failures and resource shortages. */
  @FunctionalInterface
  interface FailureListener {
    /**
     * Called when the log has failed permanently. Called at most once, by any thread. The node
     * stops and must be restarted.
     *
     * @param reason a sentence that names the file and says what happened
     * @param cause the exception that caused the failure
     */
    void failed(String reason, Throwable cause);

    /**
     * Called when the log runs short of a resource, such as disk space or file descriptors. The log
     * still has space for the operations in flight, but cannot allocate more. Called by any thread,
     * and repeated periodically while the shortage lasts.
     *
     * <p>The node transfers leadership to another node (rule E6), and rejects new commands from its
     * own clients until {@link #shortageEnded} is called. During the shortage, the log keeps trying
     * to obtain the missing resource.
     *
     * @param reason a sentence that names the file and says what went wrong
     */
    default void shortage(String reason) {}

    /** Called when a {@link #shortage} has ended. */
    default void shortageEnded() {}
  }
}

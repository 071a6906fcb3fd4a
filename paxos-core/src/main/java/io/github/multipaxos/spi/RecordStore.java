package io.github.multipaxos.spi;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps the records of a log in order, for example in a database. {@code FileLog.in(directory,
 * store)} makes a {@link DurableLog} of it. Convert the records with {@link LogRecord#toBytes}.
 *
 * <p>All methods may block. One thread writes, while others read and compact. If a write or a
 * compaction throws, the node stops. So it does if it cannot read a decree that it must apply. A
 * failed read for a peer is only logged, and the peer asks another member.
 *
 * <p>The snapshots stay files in the directory of the log. Unlike with a {@link DurableLog} of your
 * own, they link the files of a state on disk instead of copying them.
 */
public interface RecordStore extends Closeable {

  /**
   * Opens or creates the store. Called once, while the directory of the log is locked.
   *
   * @param owner the id of that directory, which a new store keeps durably
   * @return the id that the store was given when it was new
   */
  long open(long owner) throws IOException;

  /**
   * Passes every record to {@code replay}, oldest first. On return they are all durable. Called
   * once, after {@link #open}.
   *
   * @return the number of records ever written to the store, including the compacted ones
   * @throws IOException if a record of a finished {@link #write} is damaged or missing. Never skip
   *     one: the node would break its promises. Only an interrupted last write may be dropped
   */
  long replay(Consumer<LogRecord> replay) throws IOException;

  /** Appends records, and returns only when they would survive a power failure. */
  void write(List<LogRecord> records) throws IOException;

  /**
   * Returns the decree of the slot's latest durable {@link LogRecord.Voted} or {@link
   * LogRecord.Learnt}; empty if there is none.
   */
  Optional<Decree> decreeOf(long slot) throws IOException;

  /**
   * Returns the vote of the slot's latest durable {@link LogRecord.Voted}, even if a later {@link
   * LogRecord.Learnt} exists; empty if there is none.
   */
  Optional<Vote> voteOf(long slot) throws IOException;

  /** Deletes the oldest records, under the rules of {@link DurableLog#compact(long)}. */
  void compact(long throughSlot) throws IOException;

  /**
   * Releases the store. Called once, also if {@link #open} has failed or was not called, and during
   * no other call.
   */
  @Override
  void close() throws IOException;
}

package io.github.multipaxos;

import io.github.multipaxos.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The answer of {@link PaxosNode#erase}: which members have erased their old data, and what is not
 * erased. Immutable. Later releases may add methods.
 *
 * <h2>What each member does</h2>
 *
 * <ol>
 *   <li>It checks that a majority of the replicas has its state, because a wrong state can no
 *       longer be repaired once the log is erased. For a state machine without a digest, this check
 *       sees at most the commands and their results. A witness waits until a replica has finished.
 *   <li>It starts a new log file, writes two snapshots, and reads both back. Until the last step,
 *       the disk holds up to four snapshots. A member that lacks the space keeps serving, and tries
 *       again later.
 *   <li>It deletes the older snapshots, the log before the new ones, and all spare files. With
 *       tables on disk, it then rewrites their database.
 * </ol>
 *
 * <p>A member that joins after an erasure also erases its own log. So does the first member of a
 * recovered cluster. Each snapshot and each check copies the state of a {@code RecordMachine},
 * which pauses {@code apply}, so erase a large one when the cluster is not busy.
 *
 * <h2>Stored results</h2>
 *
 * <p>An erasure drops the results that the sessions of a {@code Replica} keep, so a retry across
 * the erasure gets {@code RESULT_LOST}. So does a repeated idempotency key whose command had
 * succeeded. Of a key, only hashes and any error code stay. A {@code SessionMachine} or an {@code
 * Endpoint} of your own keeps its results until the client sends another command or its session
 * ends.
 *
 * <h2>During an upgrade</h2>
 *
 * <p>Old and new members cannot compare their states if a release changes {@code digestVersion()},
 * or removes a component from the state of a {@code RecordMachine}. With tables, a removal has that
 * effect only in the rows of an outbox. The members are {@linkplain Remainder#BLOCKED blocked}
 * until the deployment is complete.
 */
public final class Erasure {

  private final long slot;
  private final SortedSet<NodeId> erased;
  private final List<Remainder> remainders;

  private Erasure(long slot, Set<NodeId> erased, List<Remainder> remainders) {
    this.slot = slot;
    this.erased = Collections.unmodifiableSortedSet(new TreeSet<>(erased));
    this.remainders = List.copyOf(remainders);
  }

  /** Returns an answer with this content. */
  public static Erasure of(long slot, Set<NodeId> erased, List<Remainder> remainders) {
    return new Erasure(slot, erased, remainders);
  }

  /** Returns the slot of the erasure. It concerns all commands and states before that slot. */
  public long slot() {
    return slot;
  }

  /** Returns whether nothing remains on any member. */
  public boolean isComplete() {
    return remainders.isEmpty();
  }

  /**
   * Returns the members that have deleted their old log and snapshots. One of them may still have a
   * {@link Remainder}, such as a store on disk.
   */
  public SortedSet<NodeId> erased() {
    return erased;
  }

  /** Returns what is not erased, in the order of the members. */
  public List<Remainder> remainders() {
    return remainders;
  }

  /** Returns the answer as lines for an operator. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    text.append(erased.isEmpty() ? "no member has" : "the members " + erased + " have");
    text.append(" erased the log and the snapshots before slot ").append(slot);
    remainders.forEach(it -> text.append("\nnot erased: ").append(it.message()));
    return text.toString();
  }

  /** Something on a member that is not erased. Later releases may add codes. */
  public static final class Remainder {

    /** The member is not connected. It erases its files when it returns. */
    public static final String DOWN = "DOWN";

    /** The member has not finished in time, and goes on. */
    public static final String UNFINISHED = "UNFINISHED";

    /** A check or the disk of the member has failed. It tries again by itself. */
    public static final String BLOCKED = "BLOCKED";

    /**
     * The member has a {@link DiskState}, whose files the library does not change.
     *
     * <p>Make the store rewrite its files, for example with a full compaction, and erase again.
     * Delete the directories {@code .NAME.retired}, {@code .NAME.retired-2} and so on beside the
     * store's directory {@code NAME}. The answer has this code even then, because the library
     * cannot look inside the store.
     */
    public static final String STORE_ON_DISK = "STORE_ON_DISK";

    /**
     * The member has directories that go only {@linkplain ErasureOptions#withSetAside on request}.
     */
    public static final String SET_ASIDE = "SET_ASIDE";

    /** The member has a log without an {@linkplain io.github.multipaxos.spi.LogEraser eraser}. */
    public static final String CUSTOM_LOG = "CUSTOM_LOG";

    private final NodeId member;
    private final String code;
    private final String message;

    private Remainder(NodeId member, String code, String message) {
      this.member = member;
      this.code = code;
      this.message = message;
    }

    /** Returns a remainder with this content. */
    public static Remainder of(NodeId member, String code, String message) {
      return new Remainder(member, code, message);
    }

    /** Returns the member that has it. */
    public NodeId member() {
      return member;
    }

    /** Returns one of the constants of this class. */
    public String code() {
      return code;
    }

    /** Returns a sentence that names the member, what remains, and the next step. */
    public String message() {
      return message;
    }

    @Override
    public String toString() {
      return code + ": " + message;
    }
  }
}

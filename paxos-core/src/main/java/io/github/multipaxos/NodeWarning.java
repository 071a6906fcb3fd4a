package io.github.multipaxos;

import io.github.multipaxos.model.NodeId;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Something about a node that needs an operator's attention: see {@link NodeDetails#warnings}.
 * Later releases may add codes.
 *
 * <p>The node also logs a warning within a few seconds of its beginning. The line starts with the
 * code, unless the cause has a line of its own, such as the exception of a failed snapshot. A
 * warning that often ends by itself, such as {@link #OVERLOADED}, is logged only once it has been
 * active for 15 seconds.
 */
public final class NodeWarning {

  /**
   * The log is short of disk space or file descriptors, so the node rejects new commands, and is
   * not ready.
   */
  public static final String SHORTAGE = "SHORTAGE";

  /**
   * The node cannot store the snapshot that it downloads, so it cannot catch up, and is not ready.
   */
  public static final String DOWNLOAD_FAILED = "DOWNLOAD_FAILED";

  /** The connection with a voter is open, but the voter does not answer this node, which leads. */
  public static final String SILENT_PEER = "SILENT_PEER";

  /**
   * A {@linkplain PaxosNode#warnings setting}, or the code that builds the node, should be changed.
   * The message says how.
   */
  public static final String OPTIONS = "OPTIONS";

  /**
   * The node has skipped a command that no snapshot covers yet. Keep the setting {@code
   * skip-commands} until the next snapshot, because only a snapshot records the skip.
   */
  public static final String SKIP_NOT_STORED = "SKIP_NOT_STORED";

  /**
   * The setting {@code skip-commands} names a command that has been applied, so the node does not
   * skip it.
   */
  public static final String SKIP_REFUSED = "SKIP_REFUSED";

  /**
   * The digest or the results of this node are not compared with those of a majority, so a
   * difference in them would go unnoticed. This is normal during a deployment.
   */
  public static final String NOT_COMPARED = "NOT_COMPARED";

  /**
   * The last snapshot has failed or is put off, or the state could not be restored correctly from
   * the next one, so the log grows.
   */
  public static final String SNAPSHOT_FAILED = "SNAPSHOT_FAILED";

  /**
   * The state machine has not returned from a command for 15 seconds, so the node cannot apply
   * later commands.
   */
  public static final String COMMAND_HANGS = "COMMAND_HANGS";

  /**
   * In the last second the node has rejected operations that could not finish in time. It stays
   * ready.
   */
  public static final String OVERLOADED = "OVERLOADED";

  /**
   * The state may differ after a restart, or between replicas. The message names the cause.
   *
   * <p>These are the possible causes:
   *
   * <ul>
   *   <li>A part of the state would be different after a restart.
   *   <li>An index cannot be read because its function throws or gives two results, or a unique one
   *       needs a command version that the state machine lacks.
   *   <li>Below level 15, another thread has read the changes of a call, or commands miss rows
   *       whose indexed value has a null component.
   *   <li>The maps or sets in the state iterate in a different order than on other replicas, or
   *       than before a restart.
   *   <li>A member in development has restored a snapshot or applied its log again, and reached a
   *       different state than before.
   * </ul>
   */
  public static final String UNSAFE_STATE = "UNSAFE_STATE";

  /**
   * Rows from before an index was unique have the same value in it. They stay until a command
   * changes or removes them, and new duplicates are refused. The replicas agree, and restarts are
   * safe.
   */
  public static final String OLD_DUPLICATES = "OLD_DUPLICATES";

  /**
   * The node has yet to found or join its cluster or to begin voting, waits for the cluster's
   * upgrade or for the first comparison of its state, or its host has found two histories of it, so
   * the node is not ready. The message says what it waits for.
   */
  public static final String NOT_JOINED = "NOT_JOINED";

  /**
   * The host of the node has found a leader of another cluster of the same name, so the node is not
   * ready, and {@linkplain ErrorCodes#TWO_HISTORIES refuses clients}. It comes with {@link
   * #NOT_JOINED}.
   */
  public static final String TWO_HISTORIES = "TWO_HISTORIES";

  /** In the last hour, a {@code TableMachine} has thrown an exception, and the call was undone. */
  public static final String APPLY_FAILED = "APPLY_FAILED";

  /**
   * The handlers of some timers of a {@code TableMachine} have thrown, or the timers are scheduled
   * for {@code Long.MAX_VALUE}. Those timers do not fire, and wait for a command.
   */
  public static final String TIMERS_PARKED = "TIMERS_PARKED";

  /** The tables of this process take so much of the heap that it may fill up. */
  public static final String LARGE_STATE = "LARGE_STATE";

  /**
   * This node leads, but the rows of an outbox wait. Their consumer fails, does not return or is
   * missing on this node; or no majority confirms the rows; or their removal fails; or none has
   * been delivered for a minute. A leader that is behind its log assumes that there are rows.
   */
  public static final String DELIVERY_FAILED = "DELIVERY_FAILED";

  /**
   * This node leads, and another member would {@linkplain NodeDetails#quorumDelays reach a quorum}
   * much sooner. The node stays ready, and hands over if this lasts.
   *
   * <p>The leader counts as slow if another voting replica would be more than three times as fast,
   * and at least 20 ms faster. It warns after 7 seconds, and hands over after 10 seconds, also if
   * an operator has chosen it. A slow disk can cause a handover sooner, without the warning. A
   * higher priority keeps a distant member as the leader, but not one with a slow disk or with
   * pauses.
   */
  public static final String SLOW_LEADER = "SLOW_LEADER";

  /**
   * This node leads, and the voting replica or joining member {@link #peer} has lagged for ten
   * seconds without catching up, so it is no spare voter. The writers are not {@linkplain
   * NodeDetails#pacingMember slowed} for it, or not enough. This node stays ready.
   *
   * <p>A member that lags leads only if no other member can. Only its own status shows how much it
   * has yet to apply. If a joining member is silent, check that it has been started, and that the
   * others can reach its address.
   */
  public static final String LAGGING_PEER = "LAGGING_PEER";

  /**
   * This node leads, and the writers have been {@linkplain NodeDetails#pacingMember slowed} for a
   * minute, so that the member {@link #peer} catches up or keeps up. The message says how slow that
   * member is. This node stays ready.
   *
   * <p>The pacing for a member that has started ends within five minutes. To end it at once, stop
   * that member, if the others are a majority without it. If a majority needs the member, the
   * pacing lasts as long as the load exceeds the member's speed.
   */
  public static final String WRITERS_PACED = "WRITERS_PACED";

  /**
   * This node cannot carry out an {@linkplain PaxosNode#erase erasure}, so deleted data stays in
   * its files. It stays ready, and keeps trying.
   *
   * <p>Depending on the cause in the message, make room for two new snapshots, start the members
   * that are down, or complete the deployment.
   */
  public static final String NOT_ERASED = "NOT_ERASED";

  /**
   * The tables of this member or of another have reached {@code tables.max-bytes} or nearly filled
   * the heap or the disk, so this member {@linkplain ErrorCodes#STATE_FULL rejects} the commands
   * that would add to them. It stays ready.
   */
  public static final String STATE_FULL = "STATE_FULL";

  /** Timers of a {@code TableMachine} become due faster than they fire, so some fire late. */
  public static final String TIMERS_OVERDUE = "TIMERS_OVERDUE";

  /**
   * A timer of a {@code TableMachine} has been due for a minute without advancing. It schedules
   * itself again for a time that has passed, or its handler cannot keep up. Commands keep at least
   * half of the time, but later timers may wait.
   *
   * <p>A period of zero has this effect. Validate periods in the commands that schedule timers, and
   * deploy that check with a new {@linkplain StateMachine#newestCommandVersion command version}.
   */
  public static final String TIMER_STALLED = "TIMER_STALLED";

  /**
   * A migration of a {@code TableMachine} does not get on: its function throws or hangs for a row,
   * a step was skipped, the tables are full, or a lagging member or an overload has held it up for
   * a minute. The cluster serves as usual, and no row is lost.
   */
  public static final String MIGRATION_STALLED = "MIGRATION_STALLED";

  /**
   * The replicas beside a witness have different states, and no majority of them agrees. The node
   * is not ready, and {@linkplain ErrorCodes#STATE_DISPUTED rejects} requests.
   */
  public static final String STATE_DISPUTED = "STATE_DISPUTED";

  private final String code;
  private final String message;
  private final @Nullable NodeId peer;

  private NodeWarning(String code, String message, @Nullable NodeId peer) {
    this.code = Objects.requireNonNull(code, "code");
    this.message = Objects.requireNonNull(message, "message");
    this.peer = peer;
  }

  /** Returns a warning about the node itself. */
  public static NodeWarning of(String code, String message) {
    return new NodeWarning(code, message, null);
  }

  /** Returns the warning {@link #SHORTAGE}, with what the log says that it lacks. */
  public static NodeWarning shortage(String lacking) {
    return of(SHORTAGE, "this node cannot serve new commands: " + lacking);
  }

  /** Returns a copy that is about another member. */
  public NodeWarning about(NodeId peer) {
    return new NodeWarning(code, message, peer);
  }

  /** Returns what is the matter, for programs. */
  public String code() {
    return code;
  }

  /** Returns what is the matter, as a sentence for people. */
  public String message() {
    return message;
  }

  /** Returns the other member that the warning is about; empty if it is about the node itself. */
  public Optional<NodeId> peer() {
    return Optional.ofNullable(peer);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NodeWarning that
        && code.equals(that.code)
        && message.equals(that.message)
        && Objects.equals(peer, that.peer);
  }

  @Override
  public int hashCode() {
    return Objects.hash(code, message, peer);
  }

  @Override
  public String toString() {
    return code + ": " + message;
  }
}

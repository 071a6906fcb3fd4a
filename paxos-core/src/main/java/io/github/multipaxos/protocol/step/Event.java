package io.github.multipaxos.protocol.step;

import io.github.multipaxos.collection.SortedSets;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** An input to the protocol core. */
public sealed interface Event {

  /**
   * The time has advanced. Ticks never go backwards. A gap of at least one election timeout between
   * two ticks is treated as a pause of the process.
   *
   * @param tick the number of ticks since the node started
   * @param monotonicMillis the milliseconds since the node started, by its monotonic clock
   * @param wallMillis the wall clock in milliseconds since the Unix epoch, used only for the
   *     replicated clock
   */
  record Tick(long tick, long monotonicMillis, long wallMillis) implements Event {}

  /**
   * A tick that is no pause however late it comes, because the thread has stepped other groups in
   * the meantime (rule E11).
   *
   * @param now the time
   */
  record BusyTick(Tick now) implements Event {}

  /**
   * This node has hashed its state after applying the commands of a slot (rule L10).
   *
   * @param state the hash, with its slot
   */
  record StateHashed(StateHash state) implements Event {}

  /**
   * The state is disputed, or a new leader has yet to learn that from its log (rule BD8).
   *
   * @param isInDoubt false when that has ended
   */
  record StateInDoubt(boolean isInDoubt) implements Event {}

  /**
   * A message arrived. A node's own promises and votes also arrive as messages from itself, once
   * they are durable.
   *
   * @param from the sender
   * @param message the message
   */
  record Received(NodeId from, Message message) implements Event {}

  /**
   * Clients of this node propose commands.
   *
   * @param commands the commands; each id consists of this node's id, its boot count and an unused
   *     sequence number
   * @param deadlineTick the tick in which the operations time out
   * @param isUrgent whether the commands pass those that wait for a {@link Pace}
   * @param mark that of the first command, if all belong to one grant's chain; otherwise null
   */
  record Proposed(
      CommandList commands, long deadlineTick, boolean isUrgent, @Nullable GrantMark mark)
      implements Event {
    /** Proposes commands without a grant. */
    public Proposed(CommandList commands, long deadlineTick, boolean isUrgent) {
      this(commands, deadlineTick, isUrgent, null);
    }

    /** Proposes commands that are not urgent. */
    public Proposed(CommandList commands, long deadlineTick) {
      this(commands, deadlineTick, false);
    }

    /** Proposes a single command. */
    public Proposed(Command command, long deadlineTick) {
      this(CommandList.copyOf(List.of(command)), deadlineTick);
    }
  }

  /** A client of this node requests a read. */
  sealed interface ClientRead extends Event {
    /** Returns the id of the read, which is unique. A retry keeps the same id. */
    long read();

    /** Returns the tick in which the read times out. */
    long deadlineTick();
  }

  /**
   * A client of this node requests a linearizable read that does not rely on clocks.
   *
   * @param read the id of the read
   * @param deadlineTick the tick in which the operation times out
   */
  record ReadRequested(long read, long deadlineTick) implements ClientRead {}

  /**
   * A client of this node requests a linearizable read that may use a lease.
   *
   * @param read the id of the read
   * @param deadlineTick the tick in which the operation times out
   */
  record LeasedReadRequested(long read, long deadlineTick) implements ClientRead {}

  /**
   * A client of this node requests a read that may be stale (rule R9).
   *
   * @param read the id of the read
   * @param deadlineTick the tick in which the operation times out
   * @param staleTicks the maximum staleness in ticks
   */
  record StaleReadRequested(long read, long deadlineTick, long staleTicks) implements ClientRead {}

  /**
   * Reports which members should not lead: witnesses, learners, and members that lack direct
   * network links to an accept quorum (rule E7).
   *
   * @param isolated the members that should not lead; includes this node only if another member is
   *     suitable as leader
   */
  record LinksChanged(SortedSet<NodeId> isolated) implements Event {
    /** Takes an unmodifiable copy of the set. */
    public LinksChanged {
      isolated = SortedSets.copyOf(isolated);
    }
  }

  /**
   * Reports which members would be slow leaders (rule E13). It holds until the next report or the
   * end of the epoch.
   *
   * @param avoided the members to which a leader does not hand over for their priority
   * @param last the members that are slow even if the leader is left out of the comparison, so that
   *     another member should succeed it
   * @param unfit the members that could not serve as the leader at once (rule E16)
   */
  record SlowMembers(Set<NodeId> avoided, Set<NodeId> last, Set<NodeId> unfit) implements Event {

    /** The report that no member is slow. */
    public static final SlowMembers NONE = new SlowMembers(SortedSets.empty(), SortedSets.empty());

    /** Takes unmodifiable copies of the sets. */
    public SlowMembers {
      avoided = SortedSets.copyOf(new TreeSet<>(avoided));
      last = SortedSets.copyOf(new TreeSet<>(last));
      unfit = SortedSets.copyOf(new TreeSet<>(unfit));
    }

    /** Creates a report in which all members are fit. */
    public SlowMembers(Set<NodeId> avoided, Set<NodeId> last) {
      this(avoided, last, SortedSets.empty());
    }
  }

  /**
   * Limits the rate at which this node proposes the commands of callers whenever it leads (rule
   * C11). It holds until the next report, also in a new epoch.
   *
   * @param commandsPerTick the limit, which may be a fraction
   * @param floorPerTick the part of the limit that urgent commands cannot take from the others
   */
  record Pace(double commandsPerTick, double floorPerTick) implements Event {

    /** The report that no member paces the writers. */
    public static final Pace UNLIMITED = new Pace(Double.POSITIVE_INFINITY);

    /** Creates a limit of which urgent commands take nothing. */
    public Pace(double commandsPerTick) {
      this(commandsPerTick, commandsPerTick);
    }
  }

  /** Reports that the links explain why no message of a peer has arrived (rule E12). */
  record SilenceExcused(NodeId peer) implements Event {}

  /** Reports how long this node needs for the votes of a quorum (rules K4 and E12). */
  record QuorumDelay(long ticks) implements Event {}

  /**
   * Reports to which members this node has no route, because they are down, deaf or cut off (rules
   * K1 and L5).
   *
   * @param peers all such members
   */
  record PeersUnreachable(SortedSet<NodeId> peers) implements Event {
    /** Takes an unmodifiable copy of the set. */
    public PeersUnreachable {
      peers = SortedSets.copyOf(peers);
    }
  }

  /**
   * Requests a leadership transfer, which this node starts if it leads (rule E5).
   *
   * @param target a voter, or {@link NodeId#NOBODY} for the reachable voter with the highest commit
   *     index
   * @param absent members known to be unreachable, which are not selected if {@code target} is
   *     {@code NOBODY}
   */
  record TransferLeadership(NodeId target, SortedSet<NodeId> absent) implements Event {
    /** Takes an unmodifiable copy of the set. */
    public TransferLeadership {
      absent = SortedSets.copyOf(absent);
    }

    /** Requests a transfer without excluding any member. */
    public TransferLeadership(NodeId target) {
      this(target, SortedSets.empty());
    }
  }

  /**
   * A snapshot of the state machine is durable (rule L8).
   *
   * @param slot the slot of the snapshot
   * @param compactThrough the last slot that the log may remove
   */
  record SnapshotTaken(long slot, long compactThrough) implements Event {}

  /**
   * The only member of a recovered cluster has stored its state under a later slot, and has not
   * campaigned yet. The snapshot is installed like one of a peer (rules L7 and L20).
   *
   * @param snapshot the snapshot, which is durable
   */
  record Jumped(SnapshotId snapshot) implements Event {}

  /**
   * A witness needs a newer snapshot in order to compact its log. It must fetch the snapshot from a
   * peer, because it has no state machine (rule L14).
   *
   * @param newestSlot the slot of the newest snapshot on this node; 0 if there is none
   */
  record SnapshotDue(long newestSlot) implements Event {}

  /**
   * A part of a snapshot was stored, as requested by {@link StorageTask.StorePart}.
   *
   * @param snapshot the snapshot to which the part belongs
   * @param bytes how many bytes of the snapshot are stored so far; once all are, the snapshot has
   *     been verified and is durable
   * @param isFailed whether the whole snapshot was discarded because of a disk error or checksum
   *     mismatch
   * @param configuration the cluster configuration as of the snapshot's slot, once the snapshot is
   *     complete
   */
  record PartStored(
      SnapshotId snapshot, long bytes, boolean isFailed, ClusterConfiguration configuration)
      implements Event {
    /**
     * Creates an event whose configuration is unknown, because the snapshot is incomplete or was
     * taken before the first configuration change.
     */
    public PartStored(SnapshotId snapshot, long bytes, boolean isFailed) {
      this(snapshot, bytes, isFailed, ClusterConfiguration.UNKNOWN);
    }
  }

  /**
   * A client of this node requests a membership change (rule M8). The node repeats the event until
   * the members have changed or the request is refused.
   *
   * @param request the request
   */
  record MembershipRequested(MembershipRequest request) implements Event {}

  /**
   * A peer has connected and identified itself.
   *
   * @param peer the peer
   * @param incarnation the random id of the peer's data directory
   */
  record PeerIdentified(NodeId peer, long incarnation) implements Event {}

  /**
   * A connection with a peer is open. Needed only during the founding of the cluster (rule M12).
   *
   * @param peer the peer
   * @param supported what the peer supports, according to its greeting
   */
  record PeerGreeted(NodeId peer, Versions supported) implements Event {}

  /**
   * The other groups of this node's host limit the level of a new cluster (rule M12).
   *
   * @param level the highest level that the founding may take; empty while that is not known
   */
  record FoundingLevel(OptionalInt level) implements Event {}

  /**
   * The connection with a peer is lost. Needed only during the founding of the cluster (rule M12).
   *
   * @param peer the peer
   */
  record PeerDisconnected(NodeId peer) implements Event {}

  /**
   * The transport has evidence that a peer's process has ended. This is only a hint, and may be
   * false (rule E9).
   *
   * @param peer the peer
   */
  record PeerGone(NodeId peer) implements Event {}

  /**
   * This node has run before, and has just started again. Perhaps all the others have too (rule
   * E10). Precedes all messages.
   */
  record Restarted() implements Event {}

  /**
   * Says whether the state machine has yet to apply the slots that were chosen before this start.
   * Until then, its release may fail the comparison with the earlier state (rule M11).
   */
  record FirstReplay(boolean isUnderWay) implements Event {}

  /** Says how far this node is with a snapshot (rule E15). It holds until the next report. */
  enum Restore implements Event {
    /** The state machine has yet to read the snapshot. */
    READING,
    /** The state machine applies what was chosen during a long restore. */
    REPLAYING,
    /** The node has no restore to finish. */
    DONE
  }

  /**
   * Votes were read from the log, as requested by {@link Effects.VoteRead}.
   *
   * @param to the candidate that requested the promise
   * @param prepare the candidate's prepare, which this node answers with a promise that contains
   *     the votes
   * @param firstSlot the slot of the first vote
   * @param votes the votes of consecutive slots; empty if the log has lost the vote in {@code
   *     firstSlot}
   */
  record VotesRead(NodeId to, Prepare prepare, long firstSlot, List<Vote> votes) implements Event {
    /** Takes an unmodifiable copy of the list. */
    public VotesRead {
      votes = List.copyOf(votes);
    }
  }

  /**
   * Commands of this node's clients took effect through an installed snapshot (rule L7), or were
   * applied directly from the log without passing through the protocol core. Their futures are
   * already completed, so the protocol core must stop tracking and retrying them.
   *
   * @param sequences the sequence numbers of the commands
   */
  record AppliedFromStorage(List<Long> sequences) implements Event {
    /** Takes an unmodifiable copy of the list. */
    public AppliedFromStorage {
      sequences = List.copyOf(sequences);
    }
  }

  /**
   * All peers have confirmed that this node never had another data directory, so the node may vote
   * (rule N4).
   */
  record Admitted() implements Event {}

  /** The node is closing: all operations of its clients fail. */
  record Closing() implements Event {}

  /** The log is closed after this step, and still writes what the step appends. */
  record LogClosing() implements Event {}
}

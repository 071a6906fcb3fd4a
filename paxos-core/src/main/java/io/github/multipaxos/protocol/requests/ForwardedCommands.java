package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.collection.RangeSet;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the commands that other nodes have forwarded to this node as their leader: the commands
 * that wait for a slot, and the ids of all commands received in this node's latest ballot as
 * leader. The leader queues or refuses a command when it first arrives, and ignores retransmissions
 * (rule C2). The ids are kept after the leadership has ended, so that delayed duplicates are still
 * recognized.
 */
public final class ForwardedCommands {

  /**
   * The maximum number of command ids in one {@link Refused} message. Longer lists are split,
   * because the ids of a full queue of small commands could exceed the message size limit.
   */
  private static final int REFUSALS_PER_MESSAGE = 4096;

  private final Outbox outbox;
  private final long backlogBytes;
  private final Deque<Command> backlog = new ArrayDeque<>();
  private final TreeMap<Origin, RangeSet> seen = new TreeMap<>();
  private Ballot ballot = Ballot.NONE;
  private boolean isLeading;
  private long bytes;

  /** Identifies the process that proposed a command: a node id and the node's boot count. */
  private record Origin(NodeId node, long boot) implements Comparable<Origin> {
    @Override
    public int compareTo(Origin other) {
      int byNode = node.compareTo(other.node);
      return byNode != 0 ? byNode : Long.compare(boot, other.boot);
    }
  }

  ForwardedCommands(Outbox outbox, long backlogBytes) {
    this.outbox = outbox;
    this.backlogBytes = backlogBytes;
  }

  /** Starts queuing forwarded commands when this node becomes the leader in {@code ballot}. */
  public void begin(Ballot ballot) {
    this.ballot = ballot;
    isLeading = true;
    seen.clear();
  }

  /** Refuses all waiting commands: this node no longer leads and will never propose them. */
  public void end() {
    isLeading = false;
    SortedMap<NodeId, List<CommandId>> byOrigin = new TreeMap<>();
    for (Command command : backlog) {
      byOrigin.computeIfAbsent(command.id().origin(), node -> new ArrayList<>()).add(command.id());
    }
    byOrigin.forEach((node, ids) -> refuse(node, ballot, ids, Refused.Cause.NOT_LEADING));
    backlog.clear();
    bytes = 0;
  }

  public void onForward(NodeId from, Forward forward) {
    if (!forward.ballot().equals(ballot)) {
      List<CommandId> all = forward.commands().stream().map(Command::id).toList();
      refuse(from, forward.ballot(), all, Refused.Cause.UNKNOWN_BALLOT);
      return;
    }
    List<CommandId> refused = new ArrayList<>();
    for (Command command : forward.commands()) {
      if (isFirstCopy(command.id()) && !tryEnqueue(command)) {
        refused.add(command.id());
      }
    }
    refuse(from, ballot, refused, isLeading ? Refused.Cause.OVERLOADED : Refused.Cause.NOT_LEADING);
  }

  /**
   * Records a command id, and returns false if it is a duplicate. Only the first copy of a command
   * is queued or refused; retransmissions are ignored (rule C2).
   */
  private boolean isFirstCopy(CommandId id) {
    Origin origin = new Origin(id.origin(), id.boot());
    return seen.computeIfAbsent(origin, key -> new RangeSet()).add(id.sequence());
  }

  private boolean tryEnqueue(Command command) {
    if (!isLeading || bytes + command.bytes() > backlogBytes) {
      return false;
    }
    backlog.add(command);
    bytes += command.bytes();
    return true;
  }

  private void refuse(
      NodeId origin, Ballot forwardedIn, List<CommandId> ids, Refused.Cause reason) {
    for (int from = 0; from < ids.size(); from += REFUSALS_PER_MESSAGE) {
      int to = Math.min(ids.size(), from + REFUSALS_PER_MESSAGE);
      outbox.send(origin, new Refused(forwardedIn, ids.subList(from, to), reason));
    }
  }

  /** Returns the command that has waited longest, or null. */
  @Nullable Command peek() {
    return backlog.peek();
  }

  /** Removes the command that has waited longest. */
  void remove() {
    bytes -= backlog.remove().bytes();
  }
}

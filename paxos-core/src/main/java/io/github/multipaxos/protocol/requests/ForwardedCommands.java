package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.collection.RangeSet;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Outbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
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

  /** A full backlog still takes urgent commands while they fill less than one such part of it. */
  private static final int URGENT_SHARE = 8;

  private final Outbox outbox;
  private final long backlogBytes;
  private final Deque<Waiting> ordinary = new ArrayDeque<>();
  private final Deque<Waiting> urgent = new ArrayDeque<>(); // with the library's own commands
  private final TreeMap<Origin, RangeSet> seen = new TreeMap<>();
  private Ballot ballot = Ballot.NONE;
  private boolean isLeading;
  private long bytes;
  private long urgentBytes;
  private long arrivals;

  /** Commands of the backlog. The number of their arrival gives both of its queues one order. */
  private record Waiting(CommandRun run, long arrival) {}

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
    for (CommandRun run = peek(); run != null; run = peek()) {
      remove(run.size());
      addIds(run, byOrigin.computeIfAbsent(run.origin(), node -> new ArrayList<>()));
    }
    byOrigin.forEach((node, ids) -> refuse(node, ballot, ids, Refused.Cause.NOT_LEADING));
  }

  public void onForward(NodeId from, Forward forward) {
    if (!forward.ballot().equals(ballot)) {
      List<CommandId> all = forward.commands().stream().map(Command::id).distinct().toList();
      refuse(from, forward.ballot(), all, Refused.Cause.UNKNOWN_BALLOT);
      return;
    }
    List<CommandId> refused = new ArrayList<>();
    Set<CommandId> marked = UrgentMarks.in(forward.commandList().runs());
    for (CommandRun run : forward.commandList().runs()) {
      RangeSet known =
          seen.computeIfAbsent(new Origin(run.origin(), run.boot()), key -> new RangeSet());
      int start = 0;
      while (start < run.size()) {
        boolean isMarked = !marked.isEmpty() && marked.contains(run.id(start));
        int end = marked.isEmpty() ? run.size() : start + 1;
        while (end < run.size() && marked.contains(run.id(end)) == isMarked) {
          end++;
        }
        offer(run.slice(start, end), isMarked || isOfLibrary(run), known, refused);
        start = end;
      }
    }
    refuse(from, ballot, refused, isLeading ? Refused.Cause.OVERLOADED : Refused.Cause.NOT_LEADING);
  }

  private void offer(CommandRun run, boolean isUrgent, RangeSet known, List<CommandId> refused) {
    if (hasRoomFor(run, isUrgent) && known.addAbove(run.firstSequence(), run.lastSequence())) {
      enqueue(run, isUrgent);
    } else {
      enqueueEach(run, isUrgent, known, refused);
    }
  }

  /**
   * Handles a run that may contain duplicates, or does not fit. Only the first copy of a command is
   * queued or refused; retransmissions are ignored (rule C2).
   */
  private void enqueueEach(
      CommandRun run, boolean isUrgent, RangeSet known, List<CommandId> refused) {
    for (int index = 0; index < run.size(); index++) {
      if (known.add(run.firstSequence() + index)) {
        CommandRun one = run.slice(index, index + 1);
        if (hasRoomFor(one, isUrgent)) {
          // A copy, because a view would keep more bytes in memory than the backlog counts.
          enqueue(CommandList.join(List.of(one)).runs().get(0), isUrgent);
        } else {
          refused.add(one.id(0));
        }
      }
    }
  }

  /** The reserve takes one command at a time, because a run may be far larger than it. */
  private boolean hasRoomFor(CommandRun run, boolean isUrgent) {
    return isLeading
        && (bytes + run.bytes() <= backlogBytes
            || (isUrgent && run.size() == 1 && urgentBytes < backlogBytes / URGENT_SHARE));
  }

  private void enqueue(CommandRun run, boolean isUrgent) {
    (isUrgent ? urgent : ordinary).add(new Waiting(run, arrivals++));
    bytes += run.bytes();
    urgentBytes += isUrgent ? run.bytes() : 0;
  }

  /** The library's own commands, such as its notes, have a boot count that no process has. */
  private static boolean isOfLibrary(CommandRun run) {
    return run.boot() < 0;
  }

  private static void addIds(CommandRun run, List<CommandId> ids) {
    for (int index = 0; index < run.size(); index++) {
      ids.add(run.id(index));
    }
  }

  private void refuse(
      NodeId origin, Ballot forwardedIn, List<CommandId> ids, Refused.Cause reason) {
    for (int from = 0; from < ids.size(); from += REFUSALS_PER_MESSAGE) {
      int to = Math.min(ids.size(), from + REFUSALS_PER_MESSAGE);
      outbox.send(origin, new Refused(forwardedIn, ids.subList(from, to), reason));
    }
  }

  /** Returns the commands that have waited longest, or null. */
  @Nullable CommandRun peek() {
    Waiting first = (isUrgentFirst() ? urgent : ordinary).peek();
    return first == null ? null : first.run;
  }

  /** Removes and returns the first {@code count} commands of {@link #peek}. */
  CommandRun remove(int count) {
    return isUrgentFirst() ? removeUrgent(count) : removeFrom(ordinary, count);
  }

  /** Returns the urgent commands that have waited longest, or null. The library's own are such. */
  @Nullable CommandRun peekUrgent() {
    return urgent.isEmpty() ? null : urgent.element().run;
  }

  /** Removes and returns the first {@code count} commands of {@link #peekUrgent}. */
  CommandRun removeUrgent(int count) {
    CommandRun removed = removeFrom(urgent, count);
    urgentBytes -= removed.bytes();
    return removed;
  }

  private boolean isUrgentFirst() {
    return !urgent.isEmpty()
        && (ordinary.isEmpty() || urgent.element().arrival < ordinary.element().arrival);
  }

  private CommandRun removeFrom(Deque<Waiting> queue, int count) {
    Waiting first = queue.remove();
    if (count < first.run.size()) {
      queue.addFirst(new Waiting(first.run.slice(count, first.run.size()), first.arrival));
    }
    CommandRun removed = first.run.slice(0, count);
    bytes -= removed.bytes();
    return removed;
  }
}

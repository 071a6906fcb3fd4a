package io.github.multipaxos.protocol.requests;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.protocol.step.GrantMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The commands of {@link Proposals}, by sequence number. Commands that are proposed together
 * usually share their fate, so there is one entry for each run. An entry is split when something
 * happens to only a part of it.
 */
final class PendingRuns {
  private final TreeMap<Long, Pending> byFirst = new TreeMap<>();
  private final TreeMap<Long, Pending> waiting = new TreeMap<>();
  private final TreeMap<Long, Pending> waitingUrgent = new TreeMap<>(); // a part of waiting
  private long inFlightBytes;
  private long urgentInFlightBytes;

  /** Commands that are all in the same state. */
  static final class Pending {
    private CommandRun run;
    private final long deadlineTick;
    private final boolean isUrgent;
    final @Nullable GrantMark mark;
    private Ballot submittedIn = Ballot.NONE;
    long sentTick;
    boolean mayBeProposed;

    private Pending(CommandRun run, long deadlineTick, boolean isUrgent, @Nullable GrantMark mark) {
      this.mark = mark;
      this.run = run;
      this.deadlineTick = deadlineTick;
      this.isUrgent = isUrgent;
    }

    CommandRun run() {
      return run;
    }

    long deadlineTick() {
      return deadlineTick;
    }

    Ballot submittedIn() {
      return submittedIn;
    }

    boolean isWaiting() {
      return submittedIn.equals(Ballot.NONE);
    }
  }

  /** Adds commands that wait for a leader. Their sequence numbers must be new. */
  void add(CommandRun run, long deadlineTick, boolean isUrgent, @Nullable GrantMark mark) {
    put(new Pending(run, deadlineTick, isUrgent, mark));
  }

  private void put(Pending pending) {
    Long first = pending.run.firstSequence();
    byFirst.put(first, pending);
    if (pending.isWaiting()) {
      waiting.put(first, pending);
      if (pending.isUrgent) {
        waitingUrgent.put(first, pending);
      }
    }
  }

  /** Returns the waiting commands with the lowest sequence numbers, or null. */
  @Nullable Pending firstWaiting() {
    return waiting.isEmpty() ? null : waiting.firstEntry().getValue();
  }

  /** Returns the waiting urgent commands with the lowest sequence numbers, or null. */
  @Nullable Pending firstWaitingUrgent() {
    return waitingUrgent.isEmpty() ? null : waitingUrgent.firstEntry().getValue();
  }

  /** Returns whether the run of an entry is urgent. */
  boolean isUrgent(CommandRun run) {
    Pending pending = byFirst.get(run.firstSequence());
    return pending != null && pending.isUrgent;
  }

  /** Returns whether no entry is older than this one. */
  boolean isFirst(Pending pending) {
    return byFirst.firstKey() == pending.run.firstSequence();
  }

  /** Returns a copy of the list of entries, in order. */
  List<Pending> all() {
    return new ArrayList<>(byFirst.values());
  }

  /** Returns entries that have exactly the pending commands from {@code first} to {@code last}. */
  List<Pending> isolate(long first, long last) {
    Pending whole = byFirst.get(first);
    if (whole != null && whole.run.lastSequence() == last) {
      return List.of(whole);
    }
    splitAfter(first - 1);
    splitAfter(last);
    return List.copyOf(byFirst.subMap(first, true, last, true).values());
  }

  /** Makes the entry with this sequence number, if there is one, end with it. */
  private void splitAfter(long sequence) {
    Map.Entry<Long, Pending> entry = byFirst.floorEntry(sequence);
    if (entry != null && entry.getValue().run.lastSequence() > sequence) {
      keepFirst(entry.getValue(), (int) (sequence - entry.getKey() + 1));
    }
  }

  /** Moves all but the first {@code count} commands of an entry into a new one. */
  void keepFirst(Pending pending, int count) {
    CommandRun run = pending.run;
    if (count < run.size()) {
      GrantMark mark = pending.mark == null ? null : pending.mark.plus(count);
      Pending rest =
          new Pending(run.slice(count, run.size()), pending.deadlineTick, pending.isUrgent, mark);
      rest.submittedIn = pending.submittedIn;
      rest.sentTick = pending.sentTick;
      rest.mayBeProposed = pending.mayBeProposed;
      pending.run = run.slice(0, count);
      put(rest);
    }
  }

  /** Marks waiting commands as submitted to the leader of {@code ballot}. */
  void submit(Pending pending, Ballot ballot) {
    waiting.remove(pending.run.firstSequence());
    pending.submittedIn = ballot;
    inFlightBytes += pending.run.bytes();
    if (pending.isUrgent) {
      waitingUrgent.remove(pending.run.firstSequence());
      urgentInFlightBytes += pending.run.bytes();
    }
  }

  /** Makes commands wait for a leader again. */
  void requeue(Pending pending) {
    remove(pending);
    pending.submittedIn = Ballot.NONE;
    put(pending);
  }

  void remove(Pending pending) {
    Long first = pending.run.firstSequence();
    byFirst.remove(first);
    if (pending.isWaiting()) {
      waiting.remove(first);
      waitingUrgent.remove(first);
    } else {
      inFlightBytes -= pending.run.bytes();
      urgentInFlightBytes -= pending.isUrgent ? pending.run.bytes() : 0;
    }
  }

  /** Returns the size of the commands that are not waiting, in bytes. */
  long inFlightBytes() {
    return inFlightBytes;
  }

  /** Returns the part of {@link #inFlightBytes} that urgent commands take. */
  long urgentInFlightBytes() {
    return urgentInFlightBytes;
  }
}

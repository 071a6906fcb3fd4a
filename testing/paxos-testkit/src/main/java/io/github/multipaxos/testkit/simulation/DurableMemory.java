package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Accepted;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.Message.Promise;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Compacted;
import io.github.multipaxos.record.LogRecord.Lost;
import io.github.multipaxos.record.LogRecord.Promised;
import io.github.multipaxos.record.LogRecord.Reached;
import io.github.multipaxos.record.LogRecord.Voted;
import io.github.multipaxos.testkit.records.CompactablePrefix;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records what a node has written to its log, and what the log has reported as durable. The node
 * must not claim more than that in its messages, and must find all of it after a restart.
 */
final class DurableMemory {

  private final NodeId node;
  private final GlobalLog global;
  private final RunObserver<?, ?> observer;
  private final List<LogRecord> durable = new ArrayList<>();
  private final Deque<LogRecord> waiting = new ArrayDeque<>();
  private Reached written = Reached.NOTHING;
  private Ballot promised = Ballot.NONE;
  private Ballot promisedWaiting = Ballot.NONE;
  private boolean isAside;

  DurableMemory(NodeId node, GlobalLog global, RunObserver<?, ?> observer) {
    this.node = node;
    this.global = global;
    this.observer = observer;
  }

  /**
   * Suspends or resumes these checks. They are suspended while the node runs on another disk than
   * the one that they are about.
   */
  void setAside(boolean isAside) {
    this.isAside = isAside;
  }

  /** Records what the node has written, in this order. Checks invariant I3. */
  void onAppended(List<LogRecord> records) {
    if (isAside) {
      return;
    }
    for (LogRecord record : records) {
      waiting.add(record);
      written = written.with(record);
      if (record instanceof Voted voted) {
        require(
            !voted.vote().ballot().isBelow(promisedWaiting),
            "I3",
            "node %s votes in ballot %s after promising %s",
            node,
            voted.vote().ballot(),
            promisedWaiting);
      }
      promisedWaiting = max(promisedWaiting, ballotOf(record));
    }
  }

  /** Handles the report of the log that the oldest {@code records} pending records are durable. */
  void onDurable(int records) {
    if (isAside) {
      return;
    }
    for (int i = 0; i < records; i++) {
      markDurable(waiting.remove());
    }
  }

  private void markDurable(LogRecord record) {
    durable.add(record);
    recordDurable(record);
  }

  private void recordDurable(LogRecord record) {
    observer.onDurable(node, record);
    promised = max(promised, ballotOf(record));
    if (record instanceof Voted voted) {
      global.onVote(node, voted.vote().ballot(), voted.slot(), voted.vote().decree());
    }
  }

  private static Ballot ballotOf(LogRecord record) {
    if (record instanceof Voted voted) {
      return voted.vote().ballot();
    }
    if (record instanceof Reached reached) {
      return reached.promised();
    }
    return record instanceof Promised given ? given.ballot() : Ballot.NONE;
  }

  private static Ballot max(Ballot one, Ballot other) {
    return one.isBelow(other) ? other : one;
  }

  /**
   * Checks invariants I13 and I3 when the node starts again. It must find all records that were
   * reported as durable, in their order, and may find some of the others.
   */
  void onFound(List<LogRecord> found) {
    if (isAside) {
      return;
    }
    observer.onLogRead(node, List.copyOf(found));
    int dropped = dropped(found);
    int known = dropped < 0 ? 0 : durable.size() - dropped;
    if (found.stream().skip(known).anyMatch(it -> it instanceof Lost)) {
      onFoundDamaged(found);
      return;
    }
    durable.subList(0, Math.max(0, dropped)).clear();
    for (int i = 0; i < durable.size(); i++) {
      require(
          i < found.size() && isSame(found.get(i), durable.get(i)),
          "I13",
          "node %s finds %s as record %s, but the log reported %s as durable",
          node,
          i < found.size() ? found.get(i) : "nothing",
          i,
          durable.get(i));
    }
    List<LogRecord> rest = found.subList(durable.size(), found.size());
    for (LogRecord record : List.copyOf(rest)) {
      LogRecord written = waiting.poll();
      require(
          written != null && isSame(record, written),
          "I13",
          "node %s finds %s, but %s was written",
          node,
          record,
          written == null ? "nothing" : written);
      markDurable(written);
    }
    waiting.clear();
    promisedWaiting = promised;
  }

  /** As {@link #onFound}, for a log that reports lost records (rules D5 and D6). */
  private void onFoundDamaged(List<LogRecord> found) {
    Ballot reported = Ballot.NONE;
    for (LogRecord record : found) {
      reported = max(reported, ballotOf(record));
    }
    require(
        !reported.isBelow(promised),
        "I3",
        "node %s finds a promise of %s in its damaged log, which had reported %s as durable",
        node,
        reported,
        promised);
    List<LogRecord> all = new ArrayList<>(durable);
    all.addAll(waiting);
    DamagedLog log = new DamagedLog(found, all);
    int through = log.match(compactable(), durable.size());
    require(
        through >= 0,
        "I13",
        "node %s finds its log damaged, and not all missing records are reported as lost",
        node);
    int intact = log.intactBehindLoss();
    all.subList(Math.max(durable.size(), through - intact), through).forEach(this::recordDurable);
    durable.clear();
    durable.addAll(found);
    waiting.clear();
    promised = max(promised, reported);
    promisedWaiting = promised;
  }

  /**
   * Returns how many of the oldest records the log has dropped by compaction (rule L8), or -1 if
   * the records that it was allowed to drop do not account for all missing ones.
   */
  private int dropped(List<LogRecord> found) {
    int most = compactable();
    for (int dropped = 0; dropped <= most; dropped++) {
      if (isPrefix(durable.subList(dropped, durable.size()), found)) {
        return dropped;
      }
    }
    return -1;
  }

  private int compactable() {
    long compactedThrough = 0;
    for (LogRecord record : durable) {
      if (record instanceof Compacted compacted) {
        compactedThrough = Math.max(compactedThrough, compacted.throughSlot());
      } else if (record instanceof Reached reached) {
        compactedThrough = Math.max(compactedThrough, reached.compactedThrough());
      }
    }
    return compactedThrough == 0 ? 0 : CompactablePrefix.count(durable, compactedThrough);
  }

  private static boolean isPrefix(List<LogRecord> records, List<LogRecord> found) {
    if (records.size() > found.size()) {
      return false;
    }
    for (int i = 0; i < records.size(); i++) {
      if (!isSame(records.get(i), found.get(i))) {
        return false;
      }
    }
    return true;
  }

  static boolean isSame(LogRecord one, LogRecord other) {
    return one == other || one.equals(other);
  }

  /** Checks invariant I3: the node's promise is at least the one on its disk. */
  void requirePromised(Ballot claimed) {
    require(
        isAside || !claimed.isBelow(promised),
        "I3",
        "node %s has promised %s, but its disk holds a promise of %s",
        node,
        claimed,
        promised);
  }

  /**
   * Checks invariant I4 for a message that the node sends: everything that the message vows must be
   * on the node's disk.
   */
  void requireDurable(Message said) {
    if (isAside) {
      return; // such a node must not send vows, which I14 checks
    }
    if (said instanceof Promise promise) {
      requireVowed(promise.ballot());
      promise
          .votes()
          .forEach((slot, vote) -> requireVote(vote.ballot(), slot, "promises with its vote"));
    } else if (said instanceof Accepted accepted) {
      requireVowed(accepted.ballot());
      if (!global.isChosen(accepted.slot())) {
        requireVote(accepted.ballot(), accepted.slot(), "accepts");
      }
    } else if (said instanceof Prepare prepare) {
      requireVowed(prepare.ballot());
    }
  }

  private void requireVowed(Ballot ballot) {
    require(
        !promised.isBelow(ballot),
        "I4",
        "node %s vows in ballot %s, but its disk holds only a promise of %s",
        node,
        ballot,
        promised);
  }

  private void requireVote(Ballot ballot, long slot, String does) {
    require(
        global.hasVoted(node, ballot, slot),
        "I4",
        "node %s %s in slot %s and ballot %s, but its disk holds no such vote",
        node,
        does,
        slot,
        ballot);
  }

  /** Returns the highest position that a copy of the disk made now can have. */
  LogPosition written() {
    return new LogPosition(written.promised(), written.votedThrough());
  }

  /** Returns the last slot for which the log relies on a snapshot (rules L7 and L8), or 0. */
  long replacedThrough() {
    long through = 0;
    for (LogRecord record : Stream.concat(durable.stream(), waiting.stream()).toList()) {
      if (record instanceof Compacted compacted) {
        through = Math.max(through, compacted.throughSlot());
      } else if (record instanceof LogRecord.Installed installed) {
        through = Math.max(through, installed.slot());
      }
    }
    return through;
  }

  /** Returns how many records the log has reported as durable. */
  int size() {
    return durable.size();
  }
}

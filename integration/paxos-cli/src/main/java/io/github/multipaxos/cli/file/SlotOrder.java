package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.record.LogRecord;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Turns the records of a log into one decree for each slot, in the order of the slots, and says
 * which of them the log shows to be chosen (rules L4, L7 and D5). It also covers the slots before
 * the snapshots, and keeps only those that are open. A vote that a later one replaces is left out.
 */
final class SlotOrder implements LogVisitor {

  /** Receives the decrees. */
  interface Slots {
    void slot(long slot, Decree decree, boolean isChosen);
  }

  private enum Evidence {
    LEARNT,
    VOTE,
    /** Lost records may have replaced this vote. */
    VOTE_BEFORE_LOSS
  }

  private record Open(Decree decree, Evidence evidence) {}

  private final Slots slots;
  private final NavigableMap<Long, Open> open = new TreeMap<>();
  private long settledThrough;
  private long lastFrame;

  SlotOrder(Slots slots) {
    this.slots = slots;
  }

  @Override
  public void frame(LogFrame frame) {
    if (frame.sequence() != lastFrame + 1) { // a running node may have removed a segment
      onLoss();
    }
    lastFrame = frame.sequence();
  }

  @Override
  public void finding(LogFinding finding) {
    if (finding.mayLoseRecords()) {
      onLoss();
    }
  }

  private void onLoss() {
    open.replaceAll(
        (slot, it) ->
            it.evidence == Evidence.VOTE ? new Open(it.decree, Evidence.VOTE_BEFORE_LOSS) : it);
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    if (record instanceof LogRecord.Voted voted && voted.slot() > settledThrough) {
      open.put(voted.slot(), new Open(voted.vote().decree(), Evidence.VOTE));
    } else if (record instanceof LogRecord.Learnt learnt && learnt.slot() > settledThrough) {
      open.put(learnt.slot(), new Open(learnt.decree(), Evidence.LEARNT));
    } else if (record instanceof LogRecord.Learnt repaired) {
      slots.slot(repaired.slot(), repaired.decree(), true); // it replaces a lost record
    } else if (record instanceof LogRecord.ChosenThrough chosen) {
      settle(chosen.slot(), true);
    } else if (record instanceof LogRecord.Installed installed) {
      settle(installed.slot(), false);
    }
  }

  /** Passes on the slots that are still open at the end of the log. */
  void finish() {
    settle(Long.MAX_VALUE, false);
  }

  private void settle(long throughSlot, boolean areVotesChosen) {
    while (!open.isEmpty() && open.firstKey() <= throughSlot) {
      Map.Entry<Long, Open> next = open.pollFirstEntry();
      Evidence evidence = next.getValue().evidence;
      slots.slot(
          next.getKey(),
          next.getValue().decree,
          evidence == Evidence.LEARNT || (areVotesChosen && evidence == Evidence.VOTE));
    }
    settledThrough = Math.max(settledThrough, throughSlot);
  }
}

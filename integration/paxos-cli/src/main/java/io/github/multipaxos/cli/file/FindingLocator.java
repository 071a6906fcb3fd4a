package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.record.LogRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Annotates each problem found in the log (a finding) with the slots that may be affected. Damaged
 * data cannot be read, so its slots are estimated from the decrees before and after it. A finding
 * is therefore reported only after the next decree has been read.
 */
final class FindingLocator implements LogVisitor {

  private static final int MAX_PENDING = 1000;

  private final Consumer<LocatedFinding> out;
  private final Deque<LocatedFinding> pending = new ArrayDeque<>();
  private long slotBefore; // 0 if there is none

  FindingLocator(Consumer<LocatedFinding> out) {
    this.out = out;
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    RecordSummary parts = RecordSummary.of(record);
    Long slot = parts.slot();
    if (slot != null && parts.decree() != null) {
      passOn(slot);
      slotBefore = slot;
    }
  }

  @Override
  public void finding(LogFinding finding) {
    pending.add(new LocatedFinding(finding, slotBefore, 0));
    if (pending.size() > MAX_PENDING) {
      out.accept(pending.remove());
    }
  }

  /**
   * Reports the {@linkplain LogFinding findings} that are still waiting for a following decree.
   * Called when the inspection reaches the end of the log.
   */
  void finish() {
    passOn(0);
  }

  private void passOn(long slotAfter) {
    while (!pending.isEmpty()) {
      LocatedFinding next = pending.remove();
      out.accept(new LocatedFinding(next.finding(), next.slotBefore(), slotAfter));
    }
  }
}

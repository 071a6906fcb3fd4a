package io.github.multipaxos.node.storage;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.record.LogRecord;

/** Finds out at startup whether a log holds nothing but no-ops (rule N12). */
public final class FoundNoops {

  private boolean areAll = true;

  FoundNoops() {}

  void onReplayed(LogRecord record) {
    if (record instanceof LogRecord.Learnt learnt) {
      areAll &= learnt.decree() instanceof Decree.Noop;
    } else if (record instanceof LogRecord.Voted voted) {
      areAll &= voted.vote().decree() instanceof Decree.Noop;
    } else {
      areAll &=
          record instanceof LogRecord.Promised
              || record instanceof LogRecord.ChosenThrough
              || record instanceof LogRecord.Reached;
    }
  }

  /** Returns whether every decree is a no-op, and none was lost or replaced by a snapshot. */
  public boolean areAll() {
    return areAll;
  }
}

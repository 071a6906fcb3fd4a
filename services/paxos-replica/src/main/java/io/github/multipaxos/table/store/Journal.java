package io.github.multipaxos.table.store;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The undo log of the present call (rule ST12). One write changes several trees, and the stack can
 * overflow between them, so a write that has not ended is undone before the state is used again.
 *
 * <p>It is also the lock of the store. The caller holds it while a tree changes, and other threads
 * hold it while they take a version.
 */
final class Journal {

  /** Takes back one change. An overflow may interrupt it, and it then runs again. */
  abstract static class Step {
    private @Nullable Step earlier;

    abstract void undo();
  }

  /** After so many steps a version takes their place, so that a long call needs no long log. */
  private static final int MAX_STEPS = 256;

  private static final int NONE = -1;

  private final Runnable onUndo;
  private final List<Rows> versioned = new ArrayList<>();
  private @Nullable Step last;
  private int length;

  /** The length at the last savepoint. A version stands in for no step that follows one. */
  private int base;

  /** The length before the write that has begun and not ended. */
  private int unfinished = NONE;

  /** Creates an empty journal that calls {@code onUndo} before it changes any rows. */
  Journal(Runnable onUndo) {
    this.onUndo = onUndo;
  }

  void add(Step step) {
    step.earlier = last;
    last = step;
    length++;
  }

  void beginWrite(Rows rows) {
    if (length - base >= MAX_STEPS && !versioned.contains(rows)) {
      for (CountedTree tree : rows.trees()) {
        tree.keepVersion(this);
      }
      versioned.add(rows);
    }
    unfinished = length;
  }

  void endWrite() {
    for (; unfinished - base >= MAX_STEPS && length > unfinished && last != null; length--) {
      last = last.earlier;
    }
    unfinished = NONE;
  }

  /** Undoes a write that has thrown. */
  void repair() {
    if (unfinished != NONE) {
      undoUnfinished();
    }
  }

  private synchronized void undoUnfinished() {
    onUndo.run();
    for (Step step = last; length > unfinished && step != null; step = last) {
      step.undo();
      last = step.earlier;
      length--;
    }
    unfinished = NONE;
  }

  /** Returns the argument for {@link #undoTo} that takes back what is written from now on. */
  int mark() {
    repair();
    if (!versioned.isEmpty()) {
      versioned.clear();
    }
    base = length;
    return length;
  }

  /** Keeps all writes that have ended. */
  void commit() {
    mark();
    last = null;
    length = 0;
    base = 0;
  }

  /** Takes back all writes since a mark, or for 0 since the last commit. */
  void undoTo(int mark) {
    if (length > mark) {
      unfinished = mark;
    }
    mark();
  }
}

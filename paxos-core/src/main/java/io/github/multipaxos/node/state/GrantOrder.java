package io.github.multipaxos.node.state;

import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.protocol.step.GrantMark;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a command that was proposed with a grant still counts (rule C12). It follows from
 * the log alone, and is in every snapshot from level 15 on.
 */
public final class GrantOrder {

  /** The last slot without commands. Every term begins with one, which is its token. */
  private long token;

  /** The number of the last marked command that has counted since that slot. */
  private long number;

  /** The last grant note of the present slot. */
  private GrantMark.@Nullable Note note;

  /** Begins a slot of any kind. */
  public void beginSlot(long slot, Decree decree) {
    note = null;
    if (!(decree instanceof Decree.CommandBatch)) {
      token = slot;
      number = 0;
    }
  }

  public void onNote(GrantMark.Note next) {
    note = next;
  }

  /** Returns whether commands of the present slot may have a mark. */
  public boolean hasNote() {
    return note != null;
  }

  /** Returns whether the next command has a mark, and must not be applied. */
  public boolean drops(CommandId id) {
    if (note == null || !note.covers(id)) {
      return false;
    }
    GrantMark mark = note.first().plus(id.sequence() - note.id().sequence());
    boolean isNext = mark.isFirst() ? mark.number() > number : mark.number() == number + 1;
    return mark.token() != token || !isNext;
  }

  /** Notes that so many consecutive commands, from this one on, have not been dropped. */
  public void onPassed(CommandId first, int count) {
    if (note != null && note.covers(first)) {
      long places = Math.min(first.sequence() - note.id().sequence() + count, note.count());
      number = note.first().number() + places - 1;
    }
  }

  void copyFrom(GrantOrder other) {
    token = other.token;
    number = other.number;
  }

  void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(token);
    out.writeLong(number);
  }

  void readFrom(DataInputStream in) throws IOException {
    token = in.readLong();
    number = in.readLong();
  }
}

package io.github.multipaxos.table.store;

import io.github.multipaxos.Tokens;
import io.github.multipaxos.table.format.RowHash;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A {@link Tokens} of the state. The library cannot see it change, so it keeps the number that is
 * in effect, and sets the live object back to that after a call that must have no effect.
 */
final class TokenSource {

  private final Tokens live = new Tokens();
  private final String name;
  private final long seed;
  private final String place;
  private long last;

  TokenSource(String storedName, String place) {
    this.name = storedName;
    this.place = place;
    seed = RowHash.seed(storedName);
  }

  Tokens live() {
    return live;
  }

  String name() {
    return name;
  }

  String place() {
    return place;
  }

  /** Returns whether a number is above all tokens of earlier calls, and below all of later ones. */
  boolean isJustDrawn(long token) {
    return token > last && token <= live.last();
  }

  /** Lets the tokens count that were drawn since the last call. */
  void commit() {
    last = live.last();
  }

  void undo() {
    undoTo(last);
  }

  void undoTo(long drawn) {
    if (live.last() != drawn) {
      set(live, drawn);
    }
  }

  void restore(long restored) {
    last = restored;
    undo();
  }

  Tokens version() {
    Tokens copy = new Tokens();
    set(copy, last);
    return copy;
  }

  long hash() {
    return last == 0 ? 0 : RowHash.add(seed, last);
  }

  private static void set(Tokens tokens, long last) {
    try {
      tokens.restore(
          new ByteArrayInputStream(ByteBuffer.allocate(Long.BYTES).putLong(last).array()));
    } catch (IOException e) {
      throw new IllegalStateException("the snapshot of tokens is one long", e);
    }
  }
}

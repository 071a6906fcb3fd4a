package io.github.multipaxos.rocksdb;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;

/** A command of {@link RocksMachine}. */
public sealed interface Command {
  Codec<Command> CODEC = CborCodec.of(Command.class);

  /** Adds to a counter. The result is the new count. */
  record Add(String counter, long amount) implements Command {}

  /** Sets a value. The result is 1 if it replaces one, otherwise 0. */
  @SuppressWarnings("ArrayRecordComponent") // commands are never compared
  record Put(String key, byte[] value) implements Command {}

  /** Removes a value. The result is 1 if there was one, otherwise 0. */
  record Delete(String key) implements Command {}

  /**
   * Sets {@code count} pseudo-random values, so that a short log makes a large state. The result is
   * the number of values that it replaces.
   */
  record Generate(long first, int count) implements Command {
    public static final int VALUE_BYTES = 16 << 10;

    /** Limits the count, because the writes of a slot are held in memory. */
    public Generate {
      if (first < 0 || count < 0 || count > 1024) {
        throw new IllegalArgumentException(
            "first must not be negative and count must be 0 to 1024, were " + first + ", " + count);
      }
    }

    /** Returns the key of a generated value. Keys sort like their numbers. */
    public static String key(long number) {
      String digits = Long.toString(number);
      return "0".repeat(20 - digits.length()) + digits;
    }
  }
}

package io.github.multipaxos.spi;

import java.util.Optional;

/**
 * Stores a few small values by name, beside the records of a {@link DurableLog}. They are hints
 * that belong to one data directory: the protocol is safe without them, and no backup has them.
 * Called by any thread.
 *
 * <p>A name has 1 to 32 lower-case letters, digits or hyphens.
 */
public interface LocalFacts {

  /** The largest size of a value. */
  int MAX_BYTES = 256;

  /**
   * Returns the latest value of a name; empty if there is none, or it is damaged or cannot be read.
   * May wait for the disk.
   */
  Optional<byte[]> get(String name);

  /**
   * Replaces the value of a name, without waiting for the disk. The value is visible to {@link
   * #get} at once, and is written before the callbacks of later appends run and before the log has
   * closed. It needs no sync: after a power failure, {@code get} may return an earlier value or
   * none, but never a mixture.
   *
   * <p>A failed write neither throws nor stops the log. A closed log ignores the call.
   */
  void put(String name, byte[] value);
}

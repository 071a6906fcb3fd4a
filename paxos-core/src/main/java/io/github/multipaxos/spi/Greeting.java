package io.github.multipaxos.spi;

/**
 * What one side of a {@link Meeting} tells the other: who it is, why it refuses, or how far its log
 * reaches. A transport sends the bytes as they are and never looks into them, so a later release
 * can add to a greeting without a change of the transport. Immutable.
 */
public final class Greeting {

  /** The size of the largest greeting. A transport need not read more from an unknown peer. */
  public static final int MAX_BYTES = 64 << 10;

  private final byte[] bytes;

  private Greeting(byte[] bytes) {
    this.bytes = bytes;
  }

  /**
   * Returns the greeting that a peer has sent. Takes any bytes: {@link Meeting#receive} checks
   * them.
   */
  public static Greeting fromBytes(byte[] bytes) {
    return new Greeting(bytes.clone());
  }

  /** Returns the bytes to send. */
  public byte[] toBytes() {
    return bytes.clone();
  }

  @Override
  public String toString() {
    return "a greeting of " + bytes.length + " bytes";
  }
}

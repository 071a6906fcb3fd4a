package io.github.multipaxos.model;

/**
 * An encoded command of the application, together with its id.
 *
 * @param id identifies the proposal
 * @param payload the encoded command; the library does not interpret it
 */
public record Command(CommandId id, Bytes payload) {

  /**
   * The approximate heap size of a command without its payload, in bytes: four objects, an array
   * header and a list entry.
   */
  private static final int OVERHEAD_BYTES = 120;

  /** Returns the approximate size of this command on the heap, for memory limits. */
  public long bytes() {
    return bytes(1, payload.size());
  }

  /**
   * Returns the sum of {@link #bytes()} over commands whose payloads have the given total length.
   */
  public static long bytes(int commands, long payloadBytes) {
    return (long) commands * OVERHEAD_BYTES + payloadBytes;
  }
}

package io.github.multipaxos.spi;

/**
 * The amount of data that a transport has exchanged with a peer since the transport was started.
 *
 * @param sentBytes the size of the messages sent to the peer
 * @param receivedBytes the size of the messages received from the peer
 */
public record Traffic(long sentBytes, long receivedBytes) {

  /**
   * The traffic with a peer that has never been connected, or that the transport does not count.
   */
  public static final Traffic NONE = new Traffic(0, 0);
}

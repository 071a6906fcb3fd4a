package io.github.multipaxos.spi;

/**
 * The amount of data that a transport has exchanged with a peer since the transport was started.
 *
 * @param sentBytes the size of the messages sent to the peer
 * @param receivedBytes the size of the messages received from the peer
 */
public record Traffic(long sentBytes, long receivedBytes) {

  /**
   * Zero traffic: reported if the peer has never been connected, or if the transport does not count
   * bytes.
   */
  public static final Traffic NONE = new Traffic(0, 0);
}

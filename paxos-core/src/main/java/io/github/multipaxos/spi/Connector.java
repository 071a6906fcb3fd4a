package io.github.multipaxos.spi;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Opens connections that carry arrays of bytes, called frames. {@link Transport#over} makes a
 * transport of it. The methods block unless they say otherwise, and several threads call them.
 */
public interface Connector extends Closeable {

  /** Begins to listen at the address of this node. Called once, before the other methods. */
  void listen(Member self) throws IOException;

  /**
   * Waits for a connection from anybody. After a failure it is called again. Must not wait for the
   * caller to send anything: leave a TLS handshake to the link's first read.
   */
  Link accept() throws IOException;

  /**
   * Connects to a peer. Gives up after two seconds at most, because a new member waits only a
   * little longer for the calls of its peers (rule N13).
   *
   * @throws java.net.ConnectException if nothing listens there, so that the peer has ended
   */
  Link connect(Member peer) throws IOException;

  /** Stops listening, and lets {@link #accept} throw. Also called if {@link #listen} has failed. */
  @Override
  void close() throws IOException;

  /**
   * A connection, which delivers frames whole and in order until it breaks. One thread writes, and
   * another one reads. Any exception ends the connection.
   */
  interface Link extends Closeable {

    /** Sends frames, and holds none of them back. */
    void write(List<byte[]> frames) throws IOException;

    /**
     * Waits for the next frame. A working peer sends one every second.
     *
     * @throws IOException if the connection has ended or has been silent for several seconds, or if
     *     the frame is longer than {@code maxBytes}
     */
    byte[] read(int maxBytes) throws IOException;

    /**
     * See {@link Meeting.Connection#authenticate}. Called after the first read, and must not wait
     * for the peer. By default, a link believes every claim.
     */
    default Optional<String> authenticate(NodeId claimed) {
      return Optional.empty();
    }

    /**
     * Lets a waiting read or write throw. Called by any thread, perhaps more than once. Must not
     * block: a TLS link closes its underlying socket, because {@code SSLSocket.close} can wait for
     * a blocked write.
     */
    @Override
    void close() throws IOException;
  }
}

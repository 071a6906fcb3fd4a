package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.node.identity.RefusalReason;
import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * The reason why a connection was closed.
 *
 * @param kind the kind of reason
 * @param detail the reason as text for operators, with details
 * @param isWrongTarget whether a call has reached another node than it was meant for
 */
record CloseReason(Kind kind, String detail, boolean isWrongTarget) {

  CloseReason(Kind kind, String detail) {
    this(kind, detail, false);
  }

  CloseReason(Kind kind, RefusalReason refusal, String detail) {
    this(kind, detail, refusal == RefusalReason.WRONG_TARGET);
  }

  /** The prefix that Netty adds to the text of the operating system. It is cut only for display. */
  private static final Pattern NATIVE_PREFIX =
      Pattern.compile("^\\w+\\(\\.\\.\\) failed with error\\(-?\\d+\\): ");

  /** Returns the text of a socket error for operators; its class only if it has no message. */
  static String textOf(Throwable error) {
    String message = error.getMessage();
    return message == null
        ? error.getClass().getSimpleName()
        : NATIVE_PREFIX.matcher(message).replaceFirst("");
  }

  /**
   * Returns whether the other end has reset a connection. The JDK has neither a type nor a number
   * for that, so without epoll this reads a foreign text. It leads only to the hint that a peer is
   * gone; without that hint, an election waits for its timeout.
   */
  static boolean isReset(Throwable error) {
    return error instanceof Errors.NativeIoException failed
        ? failed.expectedErr() == Errors.ERRNO_ECONNRESET_NEGATIVE
        : error instanceof IOException && textOf(error).startsWith("Connection reset");
  }

  /** The kinds of reasons. */
  enum Kind {
    /** The peer closed the connection, or the network failed. */
    LOST,
    /** The peer sent something that is not valid in this protocol. */
    MALFORMED,
    /** This node refused the peer in the handshake. */
    REFUSED,
    /** The peer refused this node. */
    REFUSED_BY_PEER,
    /**
     * The peer refused the connection, because its data directory is not the one that this node has
     * recorded for it. The peer may belong to another cluster.
     */
    STRANGER,
    /** The handshake took too long. */
    HANDSHAKE_TIMEOUT,
    /** The peer sent nothing for too long, or did not complete a frame in time. */
    TIMED_OUT,
    /** A newer connection replaced this one, or the peer was restarted. */
    REPLACED,
    /**
     * This was the oldest connection still in its handshake, and it was closed to make room for a
     * new one.
     */
    EVICTED,
    /** An unexpected error occurred on this node. */
    FAILED,
    /** This transport was closed. */
    CLOSED;

    /** Maps the reason in a peer's refusal to a kind of close reason. */
    static Kind of(RefusalReason reason) {
      return reason == RefusalReason.STRANGER ? STRANGER : REFUSED_BY_PEER;
    }
  }
}

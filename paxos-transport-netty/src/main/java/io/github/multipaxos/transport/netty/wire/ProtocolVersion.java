package io.github.multipaxos.transport.netty.wire;

/** The versions of the wire format. Two nodes need one that both support. */
public final class ProtocolVersion {

  /** The newest wire protocol version that this release supports. */
  public static final int NEWEST = 7;

  /** The oldest wire protocol version that this release supports. */
  public static final int OLDEST = 7;

  private ProtocolVersion() {}
}

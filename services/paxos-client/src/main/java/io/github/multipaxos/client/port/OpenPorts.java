package io.github.multipaxos.client.port;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The numbers of the ports on which this process serves remote clients. Thread-safe. */
public final class OpenPorts {

  /** A number can appear twice, because two servers may listen on different addresses. */
  private static final List<Integer> OPEN = new CopyOnWriteArrayList<>();

  private OpenPorts() {}

  /** Notes that a server has begun to listen on a port. */
  public static void add(int port) {
    OPEN.add(port);
  }

  /** Notes that a server no longer listens on a port. */
  public static void remove(int port) {
    OPEN.remove(Integer.valueOf(port));
  }

  /** Returns whether a server of this process listens on a port. */
  public static boolean has(int port) {
    return OPEN.contains(port);
  }
}

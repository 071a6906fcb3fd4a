package io.github.multipaxos.transport.netty.loop;

import io.netty.util.concurrent.FastThreadLocal;

/**
 * The thread of an application while the library uses Netty on it. Netty stores values in that
 * thread, which would then keep the class loader of a deployment.
 */
public final class CallingThread {

  private final boolean hadValues = FastThreadLocal.size() > 0;

  /** Removes Netty's values, unless the thread had some before: Netty can only remove them all. */
  public void clear() {
    if (!hadValues) {
      FastThreadLocal.destroy();
    }
  }
}

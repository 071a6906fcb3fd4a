package io.github.multipaxos.host.platform;

import java.util.concurrent.locks.LockSupport;

/** The time by which a host founds and looks after its groups. A simulation supplies its own. */
public interface HostClock {

  HostClock SYSTEM =
      new HostClock() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void pause(long nanos) {
          LockSupport.parkNanos(nanos);
        }
      };

  /** Returns the time in nanoseconds, from an arbitrary origin. Never goes back. */
  long nanos();

  /**
   * Lets the host work for a while; may return early. Only for the application's call that starts a
   * fleet's host, which has to wait for the first answers.
   */
  void pause(long nanos);
}

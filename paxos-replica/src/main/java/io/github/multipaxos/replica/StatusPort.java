package io.github.multipaxos.replica;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Serves the settings {@code status.*} with paxos-operations, which an application may add. */
final class StatusPort {

  private static final String OPERATIONS = "io.github.multipaxos.operations.HostOperations";
  private static final String MISSING =
      "has no effect without io.github.multipaxos:paxos-operations; add that dependency, or remove"
          + " the setting";

  private StatusPort() {}

  /** Opens the port if the settings ask for it, and returns what closes it. */
  static Runnable open(PaxosHost host, Settings settings) throws IOException {
    if (!settings.has("status.listen")) {
      return () -> {};
    }
    try {
      Method serve = Class.forName(OPERATIONS).getMethod("serve", PaxosHost.class, Settings.class);
      return (Runnable) serve.invoke(null, host, settings);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (ReflectiveOperationException e) {
      if (settings.has("fleet")) { // a rolling update needs the probes
        throw new IllegalArgumentException(settings.nameOf("status.listen") + " " + MISSING, e);
      }
      settings.warn("status.listen"::equals, MISSING, AsyncLogger.of(Replica.class)::warn);
      return () -> {};
    }
  }
}

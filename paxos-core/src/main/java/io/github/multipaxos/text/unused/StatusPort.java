package io.github.multipaxos.text.unused;

import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;

/** Serves the settings {@code status.*} with paxos-operations, which an application may add. */
public final class StatusPort {

  private static final String LISTEN = "status.listen";

  private StatusPort() {}

  /** Reads the settings, so that a mistake stops the start before it opens the data directory. */
  public static void check(Settings settings) throws IOException {
    if (settings.has(LISTEN)) {
      var unused = call("OperationsSettings", "from", settings, settings);
    }
  }

  /**
   * Returns whether the settings ask for a port that nothing else has read them for, and then
   * checks them. They stay unread, so that a later start with the same settings opens the port
   * again.
   */
  public static boolean isLeftToMember(Settings settings) throws IOException {
    Settings unread = settings.unread();
    if (unread.has(LISTEN)) {
      check(unread.or(settings));
    }
    return settings.unread().has(LISTEN);
  }

  /** Opens the port of a {@code PaxosNode}, and returns what closes it. */
  public static Runnable ofNode(Object node, Settings settings) throws IOException {
    return open("OperationsServer", node, settings);
  }

  /**
   * Opens the port of a {@code PaxosHost} if the settings ask for it, and returns what closes it.
   */
  public static Runnable ofHost(Object host, Settings settings) throws IOException {
    return open("HostOperations", host, settings);
  }

  private static Runnable open(String type, Object member, Settings settings) throws IOException {
    return settings.has(LISTEN)
        ? (Runnable) call(type, "serve", settings, member, settings.unread().or(settings))
        : () -> {};
  }

  private static Object call(String type, String method, Settings settings, Object... arguments)
      throws IOException {
    try {
      return Class.forName("io.github.multipaxos.operations." + type)
          .getMethod(
              method, Arrays.stream(arguments).map(Object::getClass).toArray(Class<?>[]::new))
          .invoke(null, arguments);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          settings.nameOf(LISTEN)
              + " has no effect without io.github.multipaxos:paxos-operations; add that dependency,"
              + " or remove the setting",
          e);
    }
  }
}

package io.github.multipaxos.node.handle;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.ServiceLoader;

/** Serves the settings {@code status.*} with paxos-operations, which an application may add. */
public final class StatusPort {
  private static final String LISTEN = "status.listen";

  /** The service that paxos-operations provides. */
  public interface Provider {
    /** Reads the settings, and throws if one is wrong. */
    void check(Settings settings) throws IOException;

    /** Opens the port of a node, and returns what closes it. */
    Runnable serve(PaxosNode<?, ?> node, Settings settings) throws IOException;

    /** Does the same for a {@code PaxosHost}, which is in an optional module. */
    Runnable serveHost(AutoCloseable host, Settings settings) throws IOException;
  }

  private StatusPort() {}

  /** Reads the settings, so that a mistake stops the start before it opens the data directory. */
  public static void check(Settings settings) throws IOException {
    if (settings.has(LISTEN)) {
      provider(settings).check(settings);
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

  /** Opens the port of a node if the settings ask for it, and returns what closes it. */
  public static Runnable ofNode(PaxosNode<?, ?> node, Settings settings) throws IOException {
    return settings.has(LISTEN)
        ? provider(settings).serve(node, settings.unread().or(settings))
        : () -> {};
  }

  /** Does the same for a {@code PaxosHost}. */
  public static Runnable ofHost(AutoCloseable host, Settings settings) throws IOException {
    return settings.has(LISTEN)
        ? provider(settings).serveHost(host, settings.unread().or(settings))
        : () -> {};
  }

  private static Provider provider(Settings settings) {
    return ServiceLoader.load(Provider.class, Provider.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    settings.nameOf(LISTEN)
                        + " has no effect without io.github.multipaxos:paxos-operations; add that dependency,"
                        + " or remove the setting"));
  }
}

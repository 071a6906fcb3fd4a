package io.github.multipaxos.text.development;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import java.net.InetSocketAddress;

/** Reads the setting {@code development} for nodes, hosts and the starter (rule RL12). */
public final class DevelopmentSettings {

  /** The key of the setting. */
  public static final String KEY = "development";

  private static final String OF_CLUSTERS =
      "fleet\\..*|(groups\\.[^.]+\\.)?(id|members|join|join-as|listen|generation|lost)";

  private DevelopmentSettings() {}

  /** Returns whether the settings ask for a member in development. */
  public static boolean isOn(Settings settings) {
    return settings.isOn(KEY);
  }

  /**
   * Returns whether the status port shows rows, which it does in development unless told not to.
   */
  public static boolean showsRows(Settings settings) {
    return settings.has("status.rows") ? settings.isOn("status.rows") : isOn(settings);
  }

  /**
   * Refuses the settings that a member in development cannot have. They are not ignored, because
   * each server of a deployment that has the setting by mistake would then serve data of its own.
   *
   * @throws IllegalArgumentException if the settings describe a cluster, or a port that other
   *     machines can reach
   */
  public static void check(Settings settings) {
    String name = settings.nameOf(KEY);
    settings.refuse(
        key -> key.matches(OF_CLUSTERS) && (!key.endsWith("join") || settings.isOn(key)),
        ("contradicts %s, which runs one member without peers. In production, remove %s; for"
                + " development, remove the other setting")
            .formatted(name, name));
    settings.refuse(
        key ->
            key.matches("(serve|serve\\.http|status)\\.listen")
                && !isLoopback(settings.unread().or(settings), key),
        "must have a loopback address such as 127.0.0.1 beside %s. In production, remove %s"
            .formatted(name, name));
  }

  private static boolean isLoopback(Settings settings, String key) {
    InetSocketAddress address = settings.get(key, Values::address).orElseThrow();
    return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
  }
}

package io.github.multipaxos.text.unused;

import io.github.multipaxos.text.Settings;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Refuses the settings that nothing has {@linkplain Settings#unread read} when the part that they
 * are meant for starts. Only warns of those that a stricter setting overrules, or that a client may
 * read later.
 */
public final class UnusedSettings {

  /** Without {@code trusted-network}, a transport is only stricter, and clients read it too. */
  private static final String OF_TRANSPORT =
      "tls\\..*|ssl-bundle|listen|max-frame-bytes|outbound-bytes|(connect|handshake|silence)-timeout"
          + "|m..-reconnect|keep-alive|spin";

  private static final String OF_LOG = "data|segment-bytes|block-bytes|durability|unwritten-bytes";
  private static final String OF_CLIENT_PORT = "serve\\.(?!trusted-network).*";

  private UnusedSettings() {}

  /**
   * Checks what every node and every host reads.
   *
   * @param lease the duration of leases, which may have been set in code
   */
  public static void ofMember(Settings settings, Duration lease, Consumer<String> log) {
    ofStatusPort(settings);
    boolean hasLeases =
        !lease.isZero()
            || settings.givenKeys().stream().anyMatch(it -> it.endsWith("lease-duration"));
    settings.warn(
        key -> key.endsWith("clock-drift") && !hasLeases,
        "has no effect without " + settings.nameOf("lease-duration"),
        log);
    settings.warn(
        key -> key.equals("bootstrap") && settings.isOn(key) && settings.isOn("existing"),
        "has no effect beside " + settings.nameOf("existing") + ", which forbids a new cluster",
        log);
  }

  /**
   * Checks the settings of a node that has no host.
   *
   * @param hasNoClients whether no client port can serve its state machine
   */
  public static void ofLoneNode(
      Settings settings, Duration lease, boolean hasNoClients, Consumer<String> log) {
    ofMember(settings, lease, log);
    Settings unread = settings.unread();
    unread.refuse(
        key -> key.matches("groups\\..*|generation|lost|spread-leaders|new-in"),
        "has no effect on this node, because it is not a group of a host; remove it");
    unread.refuse(
        key -> key.matches(OF_LOG),
        "has no effect, because the log of this node has not read it; remove it, or create the log"
            + " with FileLog.from(settings)");
    if (hasNoClients) {
      unread.warn(
          key -> key.matches(OF_CLIENT_PORT) || isPasswordOfPort(settings, key),
          "has no effect, because a plain StateMachine has no port for clients; remove it",
          UnusedSettings::refuse);
    }
  }

  /** Checks the settings of a node that connects to other members. */
  public static void ofTransport(Settings settings) {
    settings
        .unread()
        .refuse(
            key -> key.matches(OF_TRANSPORT),
            "has no effect, because the transport of this node has not read it; remove it, or create"
                + " the transport with NettyTransport.create(NettyOptions.defaults().with(settings))."
                + " For a group, give the settings to its host");
  }

  /** Refuses the settings of a status port that has no address. */
  public static void ofStatusPort(Settings settings) {
    Settings unread = settings.unread();
    if (!settings.has("status.listen")) {
      unread.warn(
          key -> key.startsWith("status.") && (key.contains("password") || unread.isOn(key)),
          "has no effect without %s, which opens the status page; set that, or remove it"
              .formatted(settings.nameOf("status.listen")),
          UnusedSettings::refuse);
    }
  }

  /** Returns whether the settings open a port for remote clients, or one for calls over HTTP. */
  public static boolean opensClientPort(Settings settings) {
    return settings.has("serve.listen") || settings.has("serve.http.listen");
  }

  /** Checks the settings of a node whose client port is about to open. */
  public static void ofClientPort(Settings settings, boolean hasPassword) {
    settings
        .unread()
        .refuse(
            key -> key.matches(OF_CLIENT_PORT) || (!hasPassword && isPasswordOfPort(settings, key)),
            "has no effect, because the port for clients has not read it; remove it, or call"
                + " settings(…) of the ClientServer's builder");
  }

  private static boolean isPasswordOfPort(Settings settings, String key) {
    return key.startsWith("password") && !settings.has("servers");
  }

  /** Refuses through {@link Settings#warn}, which spares the variables of the command. */
  private static void refuse(String message) {
    throw new IllegalArgumentException(message);
  }

  /**
   * Checks the settings of the ports and the clients, where the library reads all of them for an
   * application. The servers have further uses for some, and check those themselves.
   */
  public static void ofApplication(Settings settings, Consumer<String> log) {
    besideTls(settings, "", log);
    besideTls(settings, "serve.", log);
    List<String> readers =
        Stream.of("serve.listen", "serve.http.listen", "servers")
            .filter(settings::has)
            .map(it -> it.equals("servers") ? "client.password" : "serve.password")
            .toList();
    if (readers.isEmpty()) {
      settings
          .unread()
          .warn(
              key -> key.startsWith("password"),
              "protects nothing without %s; set that, or remove it"
                  .formatted(settings.nameOf("serve.listen")),
              UnusedSettings::refuse);
    } else if (readers.stream().allMatch(it -> settings.has(it) || settings.has(it + "-file"))) {
      settings.warn(
          key -> key.startsWith("password"),
          "has no effect beside " + settings.nameOf(givenOf(settings, readers.get(0))),
          log);
    }
    if (!settings.has("servers")) {
      settings.warn(
          key -> key.matches("client\\.(group|user|password.*)"),
          "has no effect without "
              + settings.nameOf("servers")
              + ", because it is for a remote client",
          log);
    }
  }

  private static String givenOf(Settings settings, String password) {
    return settings.has(password) ? password : password + "-file";
  }

  private static void besideTls(Settings settings, String port, Consumer<String> log) {
    settings.givenKeys().stream()
        .filter(it -> it.equals(port + "tls.ca-cert-file") || it.equals(port + "ssl-bundle"))
        .findFirst()
        .ifPresent(
            tls ->
                settings.warn(
                    key -> key.equals(port + "trusted-network") && settings.isOn(key),
                    "has no effect beside "
                        + settings.nameOf(tls)
                        + ", because TLS is then required",
                    log));
  }
}

package io.github.multipaxos.text;

import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes environment variables that share the prefix of the settings, but are none. */
final class ForeignVariables {

  /**
   * What Kubernetes sets for each Service, as {@code NAME=value}. The value counts too, so that a
   * mistake such as {@code PAXOS_PORT=7001} is still refused.
   */
  private static final Pattern SERVICE_LINK =
      Pattern.compile(
          """
          ([A-Z0-9_]+_)?
          ( SERVICE_HOST=[0-9a-f.:]+
          | SERVICE_PORT(_[A-Z0-9_]+)?=[0-9]+
          | PORT(_[0-9]+_(TCP|UDP|SCTP))?=(tcp|udp|sctp)://\\S+
          | PORT_[0-9]+_(TCP|UDP|SCTP)_(PROTO|PORT|ADDR)=\\S+
          )
          """,
          Pattern.COMMENTS);

  /** What is meant for a node although it resembles no key: a group of keys, or a server's flag. */
  private static final Pattern MEANT =
      Pattern.compile(
          "(TLS|STATUS|SERVE|SESSIONS|GROUPS|FLEET)_.*|PORT|BIND|WITNESS|SNAPSHOT_EVERY|SEGMENT_SIZE|LEASE"
              + "|MAX_CLIENTS|ADVERTISE|CLIENT_TLS_.*");

  /** The likeness to a key from which a name counts as a misspelling of it. */
  private static final double MISSPELT = 0.8;

  private ForeignVariables() {}

  /**
   * Returns whether Kubernetes has set the variable, or it is meant for the command {@code paxos}.
   * The other variables of that command are settings too.
   *
   * @param hasPrefix without one, the name may be as Spring binds it: {@code service.host}
   */
  static boolean contains(String name, String value, boolean hasPrefix) {
    String variable = hasPrefix ? name : "PAXOS_" + name.replace('.', '_').toUpperCase(Locale.ROOT);
    return variable.matches("PAXOS_(CALLS_)?ENDPOINT")
        || name.matches("PAXOS_LOCK_(TOKEN|NAME)")
        || (name.matches("PAXOS_(BOOTSTRAP|SERVERS)")
            && value.isBlank()) // unset, as Compose passes it on
        || SERVICE_LINK.matcher(variable + "=" + value).matches();
  }

  /** Returns whether a variable is a setting, but may have been set for the command. */
  static boolean isSharedWithCommand(String name) {
    return name.matches(
        "PAXOS_(SERVERS|(STATUS_)?PASSWORD|CLIENT_(GROUP|USER)|TRUSTED_NETWORK"
            + "|TLS_((CA_)?CERT_FILE|KEY_FILE|KEY_STORE(_PASSWORD)?))");
  }

  /**
   * Returns whether an unknown name is that of a variable of another program, as {@code PAXOS_HOME}
   * is. Nobody controls the whole environment, so only what looks like a setting is refused there.
   *
   * @param rest the name without its prefix
   */
  static boolean isUnrelated(String name, String rest, SettingKeys keys) {
    return name.matches("[A-Z0-9_]+")
        && !name.equals(rest)
        && !MEANT.matcher(rest).matches()
        && keys.likeness(rest) < MISSPELT;
  }
}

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

  /** Those of {@code paxos lock} and the coordination server. A key of that name is a mistake. */
  private static final Pattern OF_PROGRAMS =
      Pattern.compile("PAXOS_(LOCK_TOKEN|LOCK_NAME|SERVERS|PASSWORD|BOOTSTRAP)");

  private ForeignVariables() {}

  /**
   * Returns whether Kubernetes has set the variable, or it is meant for the command {@code paxos}.
   * The other variables of that command are settings too.
   *
   * @param hasPrefix without one, the name may be as Spring binds it: {@code service.host}
   */
  static boolean contains(String name, String value, boolean hasPrefix) {
    String variable = hasPrefix ? name : "PAXOS_" + name.replace('.', '_').toUpperCase(Locale.ROOT);
    return variable.equals("PAXOS_ENDPOINT")
        || OF_PROGRAMS.matcher(name).matches()
        || SERVICE_LINK.matcher(variable + "=" + value).matches();
  }
}

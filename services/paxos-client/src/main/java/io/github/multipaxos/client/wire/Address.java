package io.github.multipaxos.client.wire;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.text.Secret;
import java.util.Locale;

/**
 * The address of a client port.
 *
 * @param host a name or an IP address
 * @param port the port
 */
public record Address(String host, int port) {

  /** Parses {@code host:port}, or throws an {@link IllegalArgumentException}. */
  public static Address parse(String text) {
    try {
      Member member = Member.parse(NodeId.of(1), text);
      return new Address(member.host().toLowerCase(Locale.ROOT), member.port());
    } catch (IllegalArgumentException e) {
      // Not the cause, whose message would repeat a password in a URL.
      throw new IllegalArgumentException(
          Secret.removeFrom("'" + text + "'")
              + " is not an address; write host:port, for instance a:7101 or [::1]:7101");
    }
  }

  @Override
  public String toString() {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }
}

package io.github.multipaxos.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** What a request has in its header {@code Authorization}. */
final class Login {

  private static final Login NONE = new Login("", "");

  /** Empty for a bearer token. */
  final String user;

  /** Empty if the request has none. */
  final byte[] password;

  /** Takes texts with one character for each byte. */
  private Login(String user, String password) {
    this.user = new String(user.getBytes(ISO_8859_1), UTF_8);
    this.password = password.getBytes(ISO_8859_1);
  }

  static Login of(Exchange exchange) {
    String header = exchange.header("Authorization");
    String[] parts = header == null ? new String[0] : header.split(" ", 2);
    if (parts.length == 2 && parts[0].equalsIgnoreCase("Bearer")) {
      return new Login("", parts[1]);
    }
    return parts.length == 2 && parts[0].equalsIgnoreCase("Basic") ? basic(parts[1]) : NONE;
  }

  private static Login basic(String encoded) {
    try {
      String[] parts = new String(Base64.getDecoder().decode(encoded), ISO_8859_1).split(":", 2);
      return parts.length == 2 ? new Login(parts[0], parts[1]) : NONE;
    } catch (IllegalArgumentException e) {
      return NONE;
    }
  }
}

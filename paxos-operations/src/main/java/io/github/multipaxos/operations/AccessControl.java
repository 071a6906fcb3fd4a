package io.github.multipaxos.operations;

import io.github.multipaxos.text.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Decides which requests may see the status of the node, and which may do more. */
final class AccessControl {

  /** The names under which a browser on the same machine reaches the loopback interface. */
  private static final Pattern LOCAL_HOST =
      Pattern.compile(
          "(?i)(localhost\\.?|127(\\.[0-9]{1,3}){3}|\\[(:|0(:0){6}):1\\])(:[0-9]{1,5})?");

  private final Optional<Secret> password;

  private volatile Optional<Secret> readPassword = Optional.empty();

  AccessControl(Optional<String> password) {
    this.password = password.map(Secret::of);
  }

  Optional<Secret> readPassword() {
    return readPassword;
  }

  void setReadPassword(Optional<Secret> secret) {
    readPassword = secret;
  }

  /** Returns whether a request may see the status and the rows. */
  boolean mayRead(Exchange exchange) {
    return isAllowed(exchange) || hasSent(readPassword, exchange);
  }

  /** Returns which texts of the status a request may see. */
  Audience audienceOf(Exchange exchange) {
    return isAllowed(exchange) ? Audience.OPERATOR : Audience.STAFF;
  }

  /** Returns the status for a request that is not allowed: 403 if it may only read, or else 401. */
  int refusalStatus(Exchange exchange) {
    return hasSent(readPassword, exchange) ? 403 : 401;
  }

  /**
   * Returns whether a request is allowed all that the port offers. A client with a certificate
   * needs no password. Without a password only the loopback interface is reachable, but a website
   * could point its own name to it and have a browser read the answers. The name in the request
   * gives that away.
   */
  boolean isAllowed(Exchange exchange) {
    if (exchange.session().isPresent()) {
      if (hasCertificate(exchange.session().get())) {
        return true;
      }
    } else if (password.isEmpty()) {
      String host = exchange.header("Host");
      return host == null || LOCAL_HOST.matcher(host).matches();
    }
    return hasSent(password, exchange);
  }

  private static boolean hasSent(Optional<Secret> password, Exchange exchange) {
    String sent = secret(exchange.header("Authorization"));
    return sent != null && password.isPresent() && matches(password.get(), sent);
  }

  /** Most clients send a password in UTF-8, and some in ISO 8859-1. */
  private static boolean matches(Secret password, String sent) {
    return password.matches(sent.getBytes(StandardCharsets.ISO_8859_1))
        || password.matches(sent.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns what a request lacks that is not allowed. */
  String requirement(Exchange exchange) {
    if (hasSent(readPassword, exchange)) {
      return "the read password only shows the status and the rows; ask an operator to do this";
    }
    if (exchange.session().isPresent()) {
      return (password.isPresent() ? "the password or " : "") + "a client certificate is required";
    }
    return password.isPresent()
        ? "the password is required"
        : "without a password, this page is served only under the name localhost";
  }

  /** Returns whether the client has shown a certificate. The connection has verified it. */
  private static boolean hasCertificate(SSLSession session) {
    try {
      return session.getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  /**
   * Returns the password or token in an {@code Authorization} header, one character for each byte;
   * null if it has none.
   */
  private static @Nullable String secret(@Nullable String header) {
    if (header == null) {
      return null;
    }
    String[] parts = header.split(" ", 2);
    if (parts.length == 2 && parts[0].equalsIgnoreCase("Bearer")) {
      return parts[1];
    }
    return parts.length == 2 && parts[0].equalsIgnoreCase("Basic") ? basic(parts[1]) : null;
  }

  private static @Nullable String basic(String encoded) {
    try {
      String user = new String(Base64.getDecoder().decode(encoded), StandardCharsets.ISO_8859_1);
      int colon = user.indexOf(':');
      return colon < 0 ? null : user.substring(colon + 1);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}

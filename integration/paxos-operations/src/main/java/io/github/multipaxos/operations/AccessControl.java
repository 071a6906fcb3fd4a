package io.github.multipaxos.operations;

import io.github.multipaxos.text.Secret;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Decides which requests may see the status of the node, and which may do more. */
final class AccessControl {

  /** The names under which a browser on the same machine reaches the loopback interface. */
  private static final Pattern LOCAL_HOST =
      Pattern.compile(
          "(?i)(localhost\\.?|127(\\.[0-9]{1,3}){3}|\\[(:|0(:0){6}):1\\])(:[0-9]{1,5})?");

  /** The type of a subject alternative name that is a URI. */
  private static final int URI = 6;

  private final Optional<Secret> password;

  private final Supplier<String> cluster;

  private volatile Optional<Secret> readPassword = Optional.empty();

  AccessControl(Optional<String> password, Supplier<String> cluster) {
    this.cluster = cluster;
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
   * Returns whether a request is allowed all that the port offers. A password that is set is always
   * required. Without a password or TLS only the loopback interface is reachable, but a website
   * could point its own name to it and have a browser read the answers. The name in the request
   * gives that away.
   */
  boolean isAllowed(Exchange exchange) {
    if (password.isPresent()) {
      return hasSent(password, exchange);
    } else if (exchange.session().isPresent()) {
      return isOfCluster(exchange.certificate(), exchange.session().get());
    }
    return namesLoopback(exchange);
  }

  /** Returns whether a request names this machine, and not a website that points to it. */
  static boolean namesLoopback(Exchange exchange) {
    String host = exchange.header("Host");
    return host == null || LOCAL_HOST.matcher(host).matches();
  }

  private static boolean hasSent(Optional<Secret> password, Exchange exchange) {
    return password.isPresent() && password.get().matches(Login.of(exchange).password);
  }

  /** Returns what a request lacks that is not allowed. */
  String requirement(Exchange exchange) {
    if (hasSent(readPassword, exchange)) {
      return "the read password only shows the status and the rows; ask an operator to do this";
    }
    if (password.isPresent()) {
      return Login.of(exchange).password.length == 0
          ? "the password is required"
          : "the password is wrong";
    }
    return exchange.session().isPresent()
        ? "a client certificate is required that names this cluster, as URI:%soperator does"
            .formatted(uriOfCluster())
        : "without a password, this page is served only under the name localhost";
  }

  private String uriOfCluster() {
    return "paxos://" + cluster.get() + "/";
  }

  /**
   * Returns whether the client's certificate, which the connection has verified, names this
   * cluster. The authority may also serve others. The port's own certificate counts too, because
   * that of a member may name only its host.
   */
  private boolean isOfCluster(@Nullable X509Certificate shown, SSLSession session) {
    if (shown == null) {
      return false;
    }
    try {
      Certificate[] own = session.getLocalCertificates();
      Collection<List<?>> names = shown.getSubjectAlternativeNames();
      String prefix = uriOfCluster();
      return (own != null && shown.equals(own[0]))
          || (names != null
              && names.stream()
                  .anyMatch(
                      it -> it.get(0).equals(URI) && it.get(1).toString().startsWith(prefix)));
    } catch (CertificateParsingException e) {
      return false;
    }
  }
}

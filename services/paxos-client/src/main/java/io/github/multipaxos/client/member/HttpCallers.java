package io.github.multipaxos.client.member;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.port.CallSource;
import io.github.multipaxos.client.port.HttpPort;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.logging.AsyncLogger;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Gives the port for calls the passwords, the certificates, the groups and the authorizers of the
 * port for remote clients, so that a client has the same rights on both (rule SV14).
 */
final class HttpCallers implements HttpPort.Callers {

  /**
   * The shortest password. The port does not slow down an address that guesses, because behind a
   * balancer one wrong caller would then lock out all others.
   */
  private static final int MIN_PASSWORD = 12;

  private record Served(Gate<?, ?, ?> gate, CallSource calls) implements HttpPort.Group {
    @Override
    public void authorize(String principal, Object request) {
      gate.authorize(principal, request);
    }
  }

  /** Asks for a context as seldom as the port for remote clients does. */
  private static final class RecentContext implements Supplier<SSLContext> {
    private final Supplier<SSLContext> source;
    private SSLContext context;
    private long askedNanos = System.nanoTime();

    RecentContext(Supplier<SSLContext> source) {
      this.source = source;
      this.context = source.get();
    }

    @Override
    public synchronized SSLContext get() {
      if (System.nanoTime() - askedNanos > TimeUnit.SECONDS.toNanos(Acceptor.RELOAD_SECONDS)) {
        askedNanos = System.nanoTime();
        try {
          context = source.get();
        } catch (RuntimeException e) {
          AsyncLogger.of(ClientServer.class)
              .warn("the port for calls keeps its previous TLS context", e);
        }
      }
      return context;
    }
  }

  private final List<Served> groups = new ArrayList<>();
  private final Logins logins;
  private final boolean isUnprotected;
  private final @Nullable Supplier<SSLContext> tls;
  private final PortCertificate certificate;
  private @Nullable HttpPort port;

  HttpCallers(
      List<Gate<?, ?, ?>> gates,
      Logins logins,
      @Nullable Supplier<SSLContext> tls,
      boolean isTrusted) {
    for (Gate<?, ?, ?> gate : gates) {
      Ports.of(gate.endpoint().node()).calls().ifPresent(it -> groups.add(new Served(gate, it)));
    }
    if (groups.isEmpty()) {
      throw new IllegalArgumentException(
          "serve.http.listen has no effect, because only a TableMachine takes calls over HTTP;"
              + " remove the setting");
    }
    this.logins = logins;
    this.tls = tls;
    this.isUnprotected = tls == null && !isTrusted && logins.passwords().isEmpty();
    this.certificate = new PortCertificate(tls);
  }

  /** Returns what opens the port, or throws if the port could not be opened. */
  static HttpPort.Provider check(Logins logins) {
    if (logins.passwords().stream().anyMatch(it -> it.reveal().strip().length() < MIN_PASSWORD)) {
      throw new IllegalArgumentException(
          "with serve.http.listen, a password of the clients must have at least "
              + MIN_PASSWORD
              + " characters; choose a longer one");
    }
    return ServiceLoader.load(HttpPort.Provider.class, HttpPort.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "serve.http.listen has no effect without io.github.multipaxos:paxos-operations;"
                        + " add that dependency, or remove the setting"));
  }

  /** Opens the port, and returns its address. */
  synchronized InetSocketAddress listen(InetSocketAddress address) throws IOException {
    Optional<Supplier<SSLContext>> contexts =
        Optional.ofNullable(tls).map(it -> new RecentContext(() -> certificate.follow(it.get())));
    port = check(logins).open(address, contexts, this);
    groups.forEach(it -> Ports.of(it.gate().endpoint().node()).addCertificate(certificate));
    return port.address();
  }

  synchronized void close() {
    if (port != null) {
      port.close();
      groups.forEach(it -> Ports.of(it.gate().endpoint().node()).removeCertificate(certificate));
    }
  }

  @Override
  public String principal(String user, byte[] password, @Nullable X509Certificate shown) {
    return logins.principalOfCall(user, password, shown);
  }

  @Override
  public boolean isUnprotected() {
    return isUnprotected;
  }

  @Override
  public HttpPort.Group group(String name) {
    for (Served each : groups) {
      if (name.isEmpty() || name.equalsIgnoreCase(each.calls().group())) {
        return each;
      }
    }
    String names =
        groups.stream().limit(8).map(it -> it.calls().group()).collect(Collectors.joining(", "));
    throw RefusedException.invalid(
            "this port has no such group; use one of these: %s. %s"
                .formatted(names, Doors.FURTHER_GROUPS))
        .withCode(ErrorCodes.NO_GROUP);
  }
}

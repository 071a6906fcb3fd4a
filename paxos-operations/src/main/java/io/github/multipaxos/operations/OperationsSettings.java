package io.github.multipaxos.operations;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.Values;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.github.multipaxos.transport.netty.tls.RotatingContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Reads the options of an {@link OperationsServer} from {@link Settings}. */
public final class OperationsSettings {

  private OperationsSettings() {}

  /**
   * Returns the options that {@code data} and {@code status.*} describe; empty without {@code
   * status.listen}. With {@code status.tls}, the server uses the certificates of {@code tls.*},
   * which requires paxos-transport-netty.
   *
   * @throws IOException if the certificates cannot be read
   * @throws IllegalArgumentException if a value is invalid
   */
  public static Optional<OperationsOptions> from(Settings settings) throws IOException {
    Optional<InetSocketAddress> listen = settings.get("status.listen", OperationsSettings::address);
    boolean allowsChanges = settings.get("status.changes", Values::bool).orElse(false);
    boolean isEncrypted = settings.get("status.tls", Values::bool).orElse(false);
    if (listen.isEmpty()) {
      if (allowsChanges || isEncrypted) {
        throw new IllegalArgumentException(
            "status.changes and status.tls require status.listen, such as 127.0.0.1:8081");
      }
      return Optional.empty();
    }
    return Optional.of(
        new OperationsOptions(
            listen.get(),
            settings.secret("status.password").map(Secret::revealSource),
            settings.path("data"),
            Optional.empty(),
            allowsChanges,
            isEncrypted ? Optional.of(Certificates.of(settings)) : Optional.empty()));
  }

  private static InetSocketAddress address(String text) {
    if (!text.matches(".+:[0-9]+")) {
      throw new IllegalArgumentException(
          "expected a host and a port such as 127.0.0.1:8081, was '" + text + "'");
    }
    return Values.address(text);
  }

  /** A class of its own, so that the optional transport is loaded only for TLS. */
  private static final class Certificates {

    static Supplier<SSLContext> of(Settings settings) throws IOException {
      Optional<KeyFiles> files =
          NettyOptions.defaults().with(settings).tls().flatMap(Tls::keyFiles);
      if (files.isEmpty()) {
        throw new IllegalArgumentException(
            "status.tls requires tls.ca-cert-file, and tls.key-store or tls.cert-file and"
                + " tls.key-file");
      }
      return RotatingContext.of(files.get());
    }
  }
}

package io.github.multipaxos.transport.netty;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.Values;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Reads the settings {@code tls.*}. */
final class TlsSettings {

  private TlsSettings() {}

  /** Returns the TLS settings that result from applying {@code settings} to the present ones. */
  static Optional<Tls> apply(Settings settings, Optional<Tls> present) {
    Optional<Duration> reload = settings.get("tls.reload", Values::duration);
    Optional<Tls> tls =
        credentials(settings)
            .map(
                read ->
                    present
                        .map(it -> read.withNames(it.names()).withReload(it.reload()))
                        .orElse(read))
            .or(() -> present);
    if (reload.isPresent() && tls.isEmpty()) {
      throw incomplete();
    }
    return tls.map(it -> reload.map(it::withReload).orElse(it));
  }

  private static Optional<Tls> credentials(Settings settings) {
    Optional<Path> store = settings.path("tls.key-store");
    Optional<Path> certificate = settings.path("tls.cert-file");
    Optional<Path> key = settings.path("tls.key-file");
    if (store.isPresent() && (certificate.isPresent() || key.isPresent())) {
      throw new IllegalArgumentException(
          "tls.key-store replaces tls.cert-file and tls.key-file; give one or the other");
    }
    Optional<Path> chainFile = certificate.or(() -> store);
    Optional<Path> keyFile = key.or(() -> store);
    Optional<Path> authorities = settings.path("tls.ca-cert-file");
    Optional<Secret> password = settings.secret("tls.key-store-password");
    if (chainFile.isEmpty() && keyFile.isEmpty() && authorities.isEmpty() && password.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Tls.fromFiles(
            KeyFiles.of(
                chainFile.orElseThrow(TlsSettings::incomplete),
                keyFile.orElseThrow(TlsSettings::incomplete),
                authorities.orElseThrow(TlsSettings::incomplete),
                password.orElse(Secret.EMPTY))));
  }

  private static IllegalArgumentException incomplete() {
    return new IllegalArgumentException(
        "TLS requires all of the settings tls.cert-file, tls.key-file and tls.ca-cert-file; the"
            + " first two may be replaced by tls.key-store");
  }
}

package io.github.multipaxos.transport.netty;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Reads the settings {@code tls.*}. */
final class TlsSettings {

  private TlsSettings() {}

  /** Returns the TLS settings that result from applying {@code settings} to the present ones. */
  static Optional<Tls> apply(Settings settings, Optional<Tls> present) {
    Optional<Path> certificate = settings.path("tls.cert-file");
    Optional<Path> key = settings.path("tls.key-file");
    Optional<Path> authorities = settings.path("tls.ca-cert-file");
    Optional<Duration> reload = settings.get("tls.reload", Values::duration);
    Optional<Tls> tls = present;
    if (certificate.isPresent() && key.isPresent() && authorities.isPresent()) {
      Tls read = Tls.fromPem(certificate.get(), key.get(), authorities.get());
      tls =
          present
              .map(it -> read.withNames(it.names()).withReload(it.reload()))
              .or(() -> Optional.of(read));
    } else if (certificate.isPresent()
        || key.isPresent()
        || authorities.isPresent()
        || (reload.isPresent() && present.isEmpty())) {
      throw new IllegalArgumentException(
          "TLS requires all of the settings tls.cert-file, tls.key-file and tls.ca-cert-file");
    }
    return tls.map(it -> reload.map(it::withReload).orElse(it));
  }
}

package io.github.multipaxos.transport.netty;

import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.time.Duration;
import java.util.Optional;

/** Reads the settings {@code tls.*}. */
final class TlsSettings {

  private TlsSettings() {}

  /** Returns the TLS settings that result from applying {@code settings} to the present ones. */
  static Optional<Tls> apply(Settings settings, Optional<Tls> present) {
    Optional<Duration> reload = settings.get("tls.reload", Values::duration);
    Optional<Tls> tls =
        KeyFiles.from(settings, "tls")
            .map(Tls::fromFiles)
            .map(
                read ->
                    present
                        .map(it -> read.withNames(it.names()).withReload(it.reload()))
                        .orElse(read))
            .or(() -> present);
    if (reload.isPresent() && tls.isEmpty()) {
      throw new IllegalArgumentException(
          settings.nameOf("tls.reload") + " has no effect without TLS; give the key files too");
    }
    return tls.map(it -> reload.map(it::withReload).orElse(it));
  }
}

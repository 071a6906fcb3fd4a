package io.github.multipaxos.transport.netty.tls;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The files that hold TLS credentials. Each may be PEM in UTF-8 or a PKCS #12 key store, whatever
 * its name, and one file may serve several purposes.
 */
public interface KeyFiles {

  /** Returns the file with the certificate and its intermediate certificates, in any order. */
  Path certificateChain();

  /** Returns the file with the private key: PKCS #8, PKCS #1 or SEC 1, or a key store. */
  Path privateKey();

  /** Returns the file with the certificates of all trusted CAs. */
  Path authorities();

  /** Returns the password of those files that are key stores. */
  default Secret password() {
    return Secret.EMPTY;
  }

  /** Returns files of which some may be key stores with a password. */
  static KeyFiles of(Path certificateChain, Path privateKey, Path authorities, Secret password) {
    return new ProtectedFiles(certificateChain, privateKey, authorities, password);
  }

  /**
   * Returns the files that a group of settings names: {@code cert-file} and {@code key-file}, or
   * {@code key-store} in their place, with {@code ca-cert-file} and {@code key-store-password}.
   * Empty if none of them is given.
   *
   * @param group {@code tls} or {@code serve.tls}
   * @throws IllegalArgumentException if the settings are incomplete, or contradict each other
   */
  static Optional<KeyFiles> from(Settings settings, String group) {
    Optional<Path> store = settings.path(group + ".key-store");
    Optional<Path> certificate = settings.path(group + ".cert-file");
    Optional<Path> key = settings.path(group + ".key-file");
    Optional<Path> authorities = settings.path(group + ".ca-cert-file");
    Optional<Secret> password = settings.secret(group + ".key-store-password");
    if (Stream.of(store, certificate, key, authorities, password).allMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    Function<String, IllegalArgumentException> refusal =
        format ->
            new IllegalArgumentException(
                format.formatted(
                    Stream.of(".cert-file", ".key-file", ".ca-cert-file", ".key-store")
                        .map(it -> settings.nameOf(group + it))
                        .toArray()));
    if (store.isPresent() && (certificate.isPresent() || key.isPresent())) {
      throw refusal.apply("%4$s replaces %1$s and %2$s; give one or the other");
    }
    Supplier<IllegalArgumentException> incomplete =
        () ->
            refusal.apply("TLS requires all of %s, %s and %s; the first two may be replaced by %s");
    return Optional.of(
        of(
            certificate.or(() -> store).orElseThrow(incomplete),
            key.or(() -> store).orElseThrow(incomplete),
            authorities.orElseThrow(incomplete),
            password.orElse(Secret.EMPTY)));
  }
}

package io.github.multipaxos.transport.netty.credentials;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.tls.InvalidCredentialsException;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Creates contexts for the clients of a node. Unless they check hosts, they accept every
 * certificate of the authorities, whatever its names, because certificates may name nodes instead
 * of hosts.
 */
public final class ClientContexts {

  private ClientContexts() {}

  /**
   * Returns a context that presents a certificate, which need not be valid for servers.
   *
   * @throws IOException if a file cannot be read or used
   */
  public static SSLContext presenting(KeyFiles files) throws IOException {
    return presenting(files, /* checksHost= */ false);
  }

  private static SSLContext presenting(KeyFiles files, boolean checksHost) throws IOException {
    Credentials.Contents contents = Credentials.Contents.read(files);
    return Credentials.parse(files, contents, Credentials.Use.CLIENT, Instant.now())
        .context(checksHost);
  }

  /**
   * Returns a context without a certificate of its own.
   *
   * @param password the password of the file, if it is a key store
   * @throws IOException if the file cannot be read or used
   */
  public static SSLContext trusting(Path authorities, Secret password) throws IOException {
    return trusting(authorities, password, /* checksHost= */ false);
  }

  private static SSLContext trusting(Path authorities, Secret password, boolean checksHost)
      throws IOException {
    try {
      TrustManager trust =
          new ChainTrustManager(KeyFile.read(authorities).authorities(password))
              .checkingHost(checksHost);
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(new KeyManager[0], new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new InvalidCredentialsException(
          "cannot use the authorities in " + authorities + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns the context that the settings {@code tls.*} describe; empty without them. A client that
   * has a password needs only {@code tls.ca-cert-file}.
   *
   * @param checksHost whether the certificate must name the host of an HTTPS connection
   * @throws IOException if a file cannot be read or used
   * @throws IllegalArgumentException as {@link KeyFiles#from} does
   */
  public static Optional<SSLContext> from(Settings settings, boolean checksHost)
      throws IOException {
    Optional<Path> authorities = settings.path("tls.ca-cert-file");
    if (authorities.isPresent()
        && Stream.of("tls.cert-file", "tls.key-file", "tls.key-store").noneMatch(settings::has)) {
      Secret password = settings.secret("tls.key-store-password").orElse(Secret.EMPTY);
      return Optional.of(trusting(authorities.get(), password, checksHost));
    }
    Optional<KeyFiles> files = KeyFiles.from(settings, "tls");
    return files.isEmpty() ? Optional.empty() : Optional.of(presenting(files.get(), checksHost));
  }
}

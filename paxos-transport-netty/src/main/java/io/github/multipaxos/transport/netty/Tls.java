package io.github.multipaxos.transport.netty;

import io.github.multipaxos.transport.netty.tls.CertificateNames;
import io.github.multipaxos.transport.netty.tls.ClaimedNode;
import io.github.multipaxos.transport.netty.tls.PemFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.function.BiPredicate;

/**
 * Encrypts the connections between members with TLS 1.3, and authenticates both ends by their
 * certificates. All members must use TLS, or none. Immutable.
 *
 * @param files the certificate, its private key, and the trusted CA certificates
 * @param names decides whether a certificate belongs to the node that a peer claims to be. Called
 *     by the event loop, so it must not block
 * @param reload how often the files are reloaded
 */
public record Tls(
    PemFiles files, BiPredicate<X509Certificate, ClaimedNode> names, Duration reload) {

  private static final Duration RELOAD = Duration.ofSeconds(10);

  /** Checks that the reload interval is at least a millisecond. */
  public Tls {
    if (reload.toMillis() < 1) {
      throw new IllegalArgumentException("reload must be at least a millisecond, was " + reload);
    }
  }

  /**
   * Returns settings for certificates in PEM files. The files are read when the node starts, and
   * every 10 seconds after that. Changed files take effect for new connections once they are
   * consistent: the key matches the certificate, and a trusted CA has issued the certificate.
   *
   * @param certificateChain the certificate of this node, followed by intermediate certificates.
   *     Its subject alternative names must include the URI {@code paxos://CLUSTER/NODE}, or the
   *     host of this node in the member list
   * @param privateKey the key of the certificate, in PKCS #8 format without a password
   * @param authorities the certificates of the CAs that issue member certificates
   */
  public static Tls fromPem(Path certificateChain, Path privateKey, Path authorities) {
    PemFiles files = new PemFiles(certificateChain, privateKey, authorities);
    return new Tls(files, CertificateNames::match, RELOAD);
  }

  /**
   * Returns a copy of these settings with a custom predicate that decides whether a certificate
   * belongs to a node.
   */
  public Tls withNames(BiPredicate<X509Certificate, ClaimedNode> names) {
    return new Tls(files, names, reload);
  }

  /** Returns a copy of these settings with the given reload interval. */
  public Tls withReload(Duration reload) {
    return new Tls(files, names, reload);
  }
}

package io.github.multipaxos.transport.netty.credentials;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;

/** Issues certificates for tests, and writes them into files as an operator would. */
public final class TestAuthority {

  private final X509Bundle root;

  /** Creates an authority with a key of its own. */
  public TestAuthority() {
    root = build(builder("authority").setIsCertificateAuthority(true), null);
  }

  private static CertificateBuilder builder(String name) {
    Instant now = Instant.now();
    return new CertificateBuilder()
        .subject("CN=" + name)
        .notBefore(now.minus(Duration.ofDays(1)))
        .notAfter(now.plus(Duration.ofDays(30)));
  }

  private static X509Bundle build(CertificateBuilder builder, X509Bundle issuer) {
    try {
      return issuer == null ? builder.buildSelfSigned() : builder.buildIssuedBy(issuer);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  /** Issues a certificate with changes, such as names. */
  public X509Bundle issue(UnaryOperator<CertificateBuilder> changes) {
    return build(changes.apply(builder("node")), root);
  }

  /** Issues a certificate that names a node by its URI. */
  public X509Bundle issue(String cluster, int node) {
    return issue(it -> it.addSanUriName(java.net.URI.create("paxos://" + cluster + "/" + node)));
  }

  /**
   * Issues a certificate for a DNS name. It encodes the name, as the builder knows no wildcards.
   */
  public X509Bundle issueForName(String name) {
    byte[] head = {0x30, (byte) (name.length() + 2), (byte) 0x82, (byte) name.length()};
    ByteBuffer names =
        ByteBuffer.allocate(4 + name.length())
            .put(head)
            .put(name.getBytes(StandardCharsets.US_ASCII));
    return issue(it -> it.addExtensionOctetString("2.5.29.17", false, names.array()));
  }

  /** Returns the certificate of this authority in PEM format. */
  public String pem() {
    return root.getCertificatePEM();
  }

  /** Writes a certificate, its key, and this authority into a directory. */
  public PemFiles write(Path directory, X509Bundle certificate) throws IOException {
    Files.createDirectories(directory);
    return new PemFiles(
        Files.writeString(directory.resolve("node.crt"), certificate.getCertificatePEM()),
        Files.writeString(directory.resolve("node.key"), certificate.getPrivateKeyPEM()),
        Files.writeString(directory.resolve("authorities.crt"), pem()));
  }
}

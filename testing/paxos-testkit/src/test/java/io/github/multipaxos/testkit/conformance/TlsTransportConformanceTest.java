package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.Tls;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The same with encrypted connections. All nodes share a certificate that names their host. */
@Tag("full")
class TlsTransportConformanceTest extends NettyTransportConformanceTest {

  @TempDir private static Path directory;
  private static NettyOptions options;

  @BeforeAll
  static void issueCertificate() throws Exception {
    X509Bundle authority =
        new CertificateBuilder()
            .subject("CN=authority")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    X509Bundle bundle =
        new CertificateBuilder()
            .subject("CN=every node")
            .addSanIpAddress("127.0.0.1")
            .buildIssuedBy(authority);
    Path trusted = Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM());
    Path certificate = Files.writeString(directory.resolve("node.crt"), bundle.getCertificatePEM());
    Path key = Files.writeString(directory.resolve("node.key"), bundle.getPrivateKeyPEM());
    options = NettyOptions.defaults().withTls(Tls.fromPem(certificate, key, trusted));
  }

  @Override
  public Transport newTransport() {
    return NettyTransport.create(options);
  }
}

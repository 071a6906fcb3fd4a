package io.github.multipaxos.client.remote;

import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Issues certificates as files. */
final class Authority {

  private final Path directory;
  private final X509Bundle root;

  Authority(Path parent, String name) throws Exception {
    directory = Files.createDirectories(parent.resolve(name));
    root = certificate(name).setIsCertificateAuthority(true).buildSelfSigned();
    Files.writeString(file(), root.getCertificatePEM());
  }

  private static CertificateBuilder certificate(String name) {
    Instant now = Instant.now();
    return new CertificateBuilder()
        .subject("CN=" + name)
        .notBefore(now.minusSeconds(3600))
        .notAfter(now.plusSeconds(3600));
  }

  Path file() {
    return directory.resolve("authority.crt");
  }

  PemFiles server() throws Exception {
    return write(
        "server", certificate("server").addSanIpAddress("127.0.0.1").addSanDnsName("a.tally.test"));
  }

  PemFiles client(String name) throws Exception {
    return write(name, certificate(name));
  }

  private PemFiles write(String name, CertificateBuilder certificate) throws Exception {
    X509Bundle issued = certificate.buildIssuedBy(root);
    return new PemFiles(
        Files.writeString(directory.resolve(name + ".crt"), issued.getCertificatePEM()),
        Files.writeString(directory.resolve(name + ".key"), issued.getPrivateKeyPEM()),
        file());
  }
}

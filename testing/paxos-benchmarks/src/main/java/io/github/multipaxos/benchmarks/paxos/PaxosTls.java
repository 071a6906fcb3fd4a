package io.github.multipaxos.benchmarks.paxos;

import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.transport.netty.Tls;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * This library with encrypted connections. All replicas share a certificate that names their host.
 */
public final class PaxosTls extends Paxos {

  private static final String CERTIFICATE = "node.crt";
  private static final String KEY = "node.key";
  private static final String AUTHORITY = "ca.crt";

  @Override
  public String name() {
    return "paxos-tls";
  }

  @Override
  public String settings() {
    return "as paxos, with mutual TLS 1.3";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws IOException {
    return PaxosReplica.start(placement, network().withTls(tls(placement)));
  }

  static Tls tls(ReplicaPlacement placement) throws IOException {
    Path files = placement.memoryDirectory().resolveSibling("certificate"); // one for all replicas
    if (Files.notExists(files)) {
      create(files);
    }
    return Tls.fromPem(files.resolve(CERTIFICATE), files.resolve(KEY), files.resolve(AUTHORITY));
  }

  /** Creates the directory at once, because all replicas try to do so at the same time. */
  private static void create(Path files) throws IOException {
    Path draft = Files.createTempDirectory(files.toAbsolutePath().getParent(), "certificate-");
    X509Bundle authority = authority();
    X509Bundle node = node(authority);
    Files.writeString(draft.resolve(CERTIFICATE), node.getCertificatePEM());
    Files.writeString(draft.resolve(KEY), node.getPrivateKeyPEM());
    Files.writeString(draft.resolve(AUTHORITY), authority.getCertificatePEM());
    try {
      Files.move(draft, files, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException e) {
      if (Files.notExists(files)) {
        throw e;
      } // another replica was faster
    }
  }

  private static X509Bundle authority() {
    try {
      return new CertificateBuilder()
          .subject("CN=benchmark")
          .setIsCertificateAuthority(true)
          .buildSelfSigned();
    } catch (Exception e) {
      throw new IllegalStateException("cannot create a certificate", e);
    }
  }

  private static X509Bundle node(X509Bundle authority) {
    try {
      return new CertificateBuilder()
          .subject("CN=replica")
          .addSanIpAddress(ReplicaPlacement.HOST)
          .buildIssuedBy(authority);
    } catch (Exception e) {
      throw new IllegalStateException("cannot create a certificate", e);
    }
  }
}

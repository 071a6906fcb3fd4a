package io.github.multipaxos.transport.netty.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.tls.ClaimedNode;
import io.github.multipaxos.transport.netty.tls.InvalidCredentialsException;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotatingCredentialsTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();

  @TempDir private Path directory;
  private PemFiles files;
  private RotatingCredentials credentials;
  private BigInteger first;

  @BeforeEach
  void readFirst() throws IOException {
    files = AUTHORITY.write(directory, AUTHORITY.issue("orders", 1));
    credentials = RotatingCredentials.read(files);
    first = serial();
  }

  private BigInteger serial() {
    return credentials.current().certificate().getSerialNumber();
  }

  private void reloadTwice() {
    credentials.reload();
    credentials.reload();
  }

  private void keepsTheFirst() {
    reloadTwice();
    credentials.reload();
    assertThat(serial()).isEqualTo(first);
  }

  @Test
  void usesNewFilesWhenTwoReadingsFindThemEqual() throws Exception {
    X509Bundle next = AUTHORITY.issue("orders", 1);
    AUTHORITY.write(directory, next);

    credentials.reload();
    assertThat(serial()).isEqualTo(first);
    credentials.reload();
    assertThat(serial()).isEqualTo(next.getCertificate().getSerialNumber());
  }

  @Test
  void keepsTheOldOnesWhileOnlyTheCertificateIsNew() throws Exception {
    X509Bundle next = AUTHORITY.issue("orders", 1);
    Files.writeString(files.certificateChain(), next.getCertificatePEM());
    keepsTheFirst();

    Files.writeString(files.privateKey(), next.getPrivateKeyPEM());
    reloadTwice();
    assertThat(serial()).isEqualTo(next.getCertificate().getSerialNumber());
  }

  @Test
  void keepsTheOldOnesWhileAFileIsHalfWrittenAtEveryLength() throws Exception {
    X509Bundle next = AUTHORITY.issue("orders", 1);
    AUTHORITY.write(directory, next);
    String certificate = next.getCertificatePEM();
    String key = next.getPrivateKeyPEM();
    int end = certificate.indexOf("-----END CERTIFICATE-----");

    for (int length = 0; length <= end; length += 37) {
      Files.writeString(files.certificateChain(), certificate.substring(0, length));
      keepsTheFirst();
    }
    Files.writeString(files.certificateChain(), certificate);
    for (int length = 0; length < key.length() - 30; length += 37) {
      Files.writeString(files.privateKey(), key.substring(0, length));
      keepsTheFirst();
    }
  }

  @Test
  void keepsTheOldOnesWhileAFileIsMissing() throws Exception {
    Files.delete(files.authorities());
    keepsTheFirst();
  }

  @Test
  void refusesACertificateOfAnotherAuthority() throws Exception {
    TestAuthority other = new TestAuthority();
    other.write(directory, other.issue("orders", 1));
    Files.writeString(files.authorities(), AUTHORITY.pem());
    keepsTheFirst();

    Files.writeString(files.authorities(), AUTHORITY.pem() + other.pem());
    reloadTwice();
    assertThat(serial()).isNotEqualTo(first);
  }

  @Test
  void refusesACertificateThatIsNotValidNow() throws Exception {
    Instant now = Instant.now();
    AUTHORITY.write(directory, AUTHORITY.issue(it -> it.notAfter(now.minusSeconds(60))));
    keepsTheFirst();
    AUTHORITY.write(directory, AUTHORITY.issue(it -> it.notBefore(now.plusSeconds(600))));
    keepsTheFirst();
  }

  @Test
  void keepsItsOwnCertificateInsteadOfOneForAnotherNode() throws Exception {
    ClaimedNode self = new ClaimedNode(new ClusterId("orders"), NodeId.of(1), Optional.empty());
    credentials =
        RotatingCredentials.read(files, certificate -> CertificateNames.match(certificate, self));
    AUTHORITY.write(directory, AUTHORITY.issue("orders", 2));
    keepsTheFirst();

    X509Bundle own = AUTHORITY.issue("orders", 1);
    AUTHORITY.write(directory, own);
    reloadTwice();
    assertThat(serial()).isEqualTo(own.getCertificate().getSerialNumber());
  }

  @Test
  void usesACertificateThatSeemsToBelongToAnotherNodeIfItHasNoBetterOne() throws Exception {
    credentials = RotatingCredentials.read(files, certificate -> false);
    X509Bundle next = AUTHORITY.issue("orders", 3);
    AUTHORITY.write(directory, next);
    reloadTwice();
    assertThat(serial()).isEqualTo(next.getCertificate().getSerialNumber());
  }

  @Test
  void refusesToStartWithFilesThatDoNotFitTogether() throws Exception {
    Files.writeString(files.privateKey(), AUTHORITY.issue("orders", 1).getPrivateKeyPEM());

    assertThatThrownBy(() -> RotatingCredentials.read(files))
        .isInstanceOf(InvalidCredentialsException.class)
        .hasMessageContaining("node.key is not the key of the first certificate in");
  }

  @Test
  void saysWhatToDoWhenItCannotStart() throws Exception {
    Instant past = Instant.now().minusSeconds(60);
    AUTHORITY.write(directory, AUTHORITY.issue(it -> it.notAfter(past)));
    assertThatThrownBy(() -> RotatingCredentials.read(files))
        .hasMessageContaining("; replace the certificate, or correct the clock of this machine");

    AUTHORITY.write(directory, new TestAuthority().issue("orders", 1));
    assertThatThrownBy(() -> RotatingCredentials.read(files))
        .hasMessageContaining("; check that the authority that issued it is in the second file");

    Files.delete(files.privateKey());
    assertThatThrownBy(() -> RotatingCredentials.read(files))
        .hasMessageContaining("cannot read the TLS file " + files.privateKey())
        .hasMessageEndingWith("; check its path and permissions");
  }

  @Test
  void explainsAKeyInAnotherFormat() throws Exception {
    Files.writeString(
        files.privateKey(), "-----BEGIN EC PRIVATE KEY-----\nAAAA\n-----END EC PRIVATE KEY-----");

    assertThatThrownBy(() -> RotatingCredentials.read(files))
        .hasMessageContaining("openssl pkcs8 -topk8 -nocrypt -in");
  }

  @Test
  @Tag("full")
  void readsKeysOfEveryCommonKind() throws Exception {
    for (var kind :
        new io.netty.pkitesting.CertificateBuilder.Algorithm[] {
          io.netty.pkitesting.CertificateBuilder.Algorithm.rsa2048,
          io.netty.pkitesting.CertificateBuilder.Algorithm.ecp384,
          io.netty.pkitesting.CertificateBuilder.Algorithm.ed25519
        }) {
      X509Bundle next = AUTHORITY.issue(it -> it.algorithm(kind));
      AUTHORITY.write(directory, next);
      reloadTwice();
      assertThat(serial()).as(kind.name()).isEqualTo(next.getCertificate().getSerialNumber());
    }
  }

  @Test
  void saysHowLongTheCertificateIsValid() {
    assertThat(credentials.validity()).isBetween(Duration.ofDays(29), Duration.ofDays(30));
  }

  @Test
  void givesTheFirstConnectionAfterAnIdleTimeTheNewCertificate() throws Exception {
    AtomicLong nanos = new AtomicLong();
    RotatingContext context = new RotatingContext(files, nanos::get);
    SSLContext before = context.get();
    AUTHORITY.write(directory, AUTHORITY.issue("orders", 1));
    assertThat(context.get()).isSameAs(before);

    nanos.set(Duration.ofMinutes(1).toNanos());

    assertThat(context.get()).isNotSameAs(before);
  }
}

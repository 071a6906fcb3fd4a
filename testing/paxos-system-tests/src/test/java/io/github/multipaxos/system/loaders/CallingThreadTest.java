package io.github.multipaxos.system.loaders;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.netty.util.concurrent.FastThreadLocal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the start of a member with all its ports does to Netty's values in its thread. */
class CallingThreadTest {

  @TempDir private Path directory;

  @AfterEach
  void removeValues() {
    FastThreadLocal.removeAll();
  }

  @Test
  void keepsTheValuesOfTheApplication() throws Exception {
    FastThreadLocal<String> tenant = new FastThreadLocal<>();
    tenant.set("ann");

    Replica.start(new RedeploymentIT.Names(), settings()).close();

    assertThat(tenant.get()).isEqualTo("ann");
  }

  @Test
  void leavesNoValuesOfItsOwn() throws Exception {
    Settings settings = settings();
    FastThreadLocal.removeAll();

    Replica.start(new RedeploymentIT.Names(), settings).close();

    assertThat(FastThreadLocal.size()).isZero();
  }

  private Settings settings() throws Exception {
    X509Bundle own =
        new CertificateBuilder()
            .subject("CN=1")
            .addSanIpAddress("127.0.0.1")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    Path certificate = Files.writeString(directory.resolve("crt"), own.getCertificatePEM());
    return Settings.of(
        Map.ofEntries(
            Map.entry("id", 1),
            Map.entry("members", "1=127.0.0.1:" + Loopback.freePort()),
            Map.entry("data", directory.resolve("data")),
            Map.entry("segment-bytes", "1m"),
            Map.entry("tls.cert-file", certificate),
            Map.entry("tls.ca-cert-file", certificate),
            Map.entry(
                "tls.key-file",
                Files.writeString(directory.resolve("key"), own.getPrivateKeyPEM())),
            Map.entry("serve.listen", "127.0.0.1:" + Loopback.freePort()),
            Map.entry("status.listen", "127.0.0.1:0")));
  }
}

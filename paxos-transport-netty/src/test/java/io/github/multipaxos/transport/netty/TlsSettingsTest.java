package io.github.multipaxos.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class TlsSettingsTest {

  private static final Path OLD = Path.of("old");

  private static Tls apply(Map<String, String> values, Optional<Tls> present) {
    return TlsSettings.apply(Settings.of(values), present).orElseThrow();
  }

  @Test
  void newFilesReplaceAStoreOrAContextAndKeepTheRest() throws GeneralSecurityException {
    Map<String, String> values =
        Map.of("tls.cert-file", "a", "tls.key-file", "b", "tls.ca-cert-file", "c");
    for (Tls earlier :
        List.of(
            Tls.fromKeyStore(OLD, Secret.of("old"), OLD),
            Tls.fromContext(SSLContext.getInstance("TLSv1.3")))) {
      Tls present =
          earlier.withNames((certificate, node) -> true).withReload(Duration.ofMinutes(1));

      Tls tls = apply(values, Optional.of(present));

      assertThat(tls.keyFiles())
          .contains(KeyFiles.of(Path.of("a"), Path.of("b"), Path.of("c"), Secret.EMPTY));
      assertThat(tls.keyFiles()).isNotEqualTo(present.keyFiles());
      assertThat(tls.names().test(null, null)).isTrue();
      assertThat(tls.reload()).hasMinutes(1);
      assertThat(apply(Map.of(), Optional.of(present))).isEqualTo(present);
      assertThat(Tls.fromPem(OLD, OLD, OLD).withNames(present.names()).keyFiles().orElseThrow())
          .isInstanceOf(PemFiles.class);
    }
  }

  @Test
  void refusesAStoreBesideAKeyAndAPasswordWithoutFiles() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> apply(Map.of("tls.key-store", "a", "tls.key-file", "b"), Optional.empty()))
        .withMessageStartingWith("tls.key-store replaces");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> apply(Map.of("tls.key-store-password", "a"), Optional.empty()))
        .withMessageStartingWith("TLS requires all of");
  }
}

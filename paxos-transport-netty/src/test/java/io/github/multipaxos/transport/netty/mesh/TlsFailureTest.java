package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsFailureTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "(bad_certificate) "})
  void recognisesAnAlertOfThePeerInTheWordsOfEachJdk(String prefix) {
    CloseReason reason =
        TlsFailure.explain(
                new SSLHandshakeException(prefix + "Received fatal alert: bad_certificate"))
            .orElseThrow();

    assertThat(reason.kind()).isEqualTo(CloseReason.Kind.REFUSED_BY_PEER);
    assertThat(reason.detail()).contains("with the alert bad_certificate;");
  }
}

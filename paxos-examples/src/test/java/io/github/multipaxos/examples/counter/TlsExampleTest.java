package io.github.multipaxos.examples.counter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class TlsExampleTest {

  @Test
  void countsOverConnectionsWithCertificatesOfItsOwn() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    long total = TlsExample.run(new PrintStream(bytes, true, StandardCharsets.UTF_8));

    assertThat(total).isEqualTo(15);
    assertThat(bytes.toString(StandardCharsets.UTF_8))
        .contains("node 3 has a certificate for paxos://orders/3")
        .contains("the total is 15, the certificates are valid for 89 days");
  }
}

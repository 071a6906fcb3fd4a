package io.github.multipaxos.transport.netty.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's commands that make certificates. */
@Tag("full")
@DisabledOnOs(OS.WINDOWS)
class CertificateRecipeTest {

  @TempDir private Path directory;

  @Test
  void namesEachServerAndKeepsTheAuthoritiesInASecondRun() throws Exception {
    assumeTrue(run("command -v openssl") == 0, "openssl is installed");
    String page = Files.readString(Path.of("..", "docs", "operate", "tls.md"));
    List<String> steps =
        Pattern.compile("(?s)CertificateRecipeTest -->\\s*```sh\n(.*?)```")
            .matcher(page)
            .results()
            .map(it -> it.group(1))
            .toList();
    assertThat(steps).hasSize(3);

    assertThat(run(steps.get(0))).isZero();
    Files.writeString(directory.resolve("issue.sh"), steps.get(1));
    assertThat(run(steps.get(2))).isZero();
    assertThat(run(steps.get(0))).isZero();

    for (int id = 1; id <= 3; id++) {
      String machine = "abc".substring(id - 1, id);
      X509Certificate member = read(machine + "/members.crt");
      member.verify(read("members-ca.crt").getPublicKey());
      assertThat(member.getSubjectAlternativeNames())
          .containsExactly(List.of(6, "paxos://bank/" + id), List.of(2, machine));
      X509Certificate port = read(machine + "/clients.crt");
      port.verify(read("clients-ca.crt").getPublicKey());
      assertThat(port.getSubjectAlternativeNames()).containsExactly(List.of(2, machine));
    }
    read("teller/clients.crt").verify(read("clients-ca.crt").getPublicKey());
    assertThat(read("teller/clients.crt").getSubjectAlternativeNames()).isNull();
  }

  private int run(String script) throws IOException, InterruptedException {
    return new ProcessBuilder("sh", "-e", "-c", script)
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("output.txt").toFile())
        .start()
        .waitFor();
  }

  private X509Certificate read(String name) throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(directory.resolve(name))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }
}

package io.github.multipaxos.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compiles an application that was written for commit e21705e9, and runs it. It throws an exception
 * if a result is wrong. Its sources are with the other frozen programs, whose module lacks Spring.
 */
@Tag("full")
class FrozenApplicationTest {

  private static final String ADVICE = "Change the library, never the programs.";
  private static final Path SOURCES =
      Path.of("../paxos-system-tests/src/test/resources/compatibility/e21705e9/programs/spring");

  @TempDir private static Path classes;

  @BeforeAll
  static void compile() {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "--release=17"));
    arguments.addAll(List.of("-classpath", System.getProperty("java.class.path")));
    arguments.addAll(List.of("-sourcepath", SOURCES.toString(), "-d", classes.toString()));
    arguments.add(SOURCES.resolve("shop/Shop.java").toString());
    ByteArrayOutputStream messages = new ByteArrayOutputStream();

    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));

    assertThat(exitCode).as("%s%n%s", ADVICE, messages.toString(UTF_8)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"members", "fleet", "testMember"})
  void runs(String role, @TempDir Path data) throws Exception {
    writeCertificates(data);
    URL[] path = {classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
      Method program = loader.loadClass("shop.Shop").getMethod(role, Path.class, Path.class);

      assertThatNoException().as(ADVICE).isThrownBy(() -> program.invoke(null, data, SOURCES));
    }
  }

  private static void writeCertificates(Path directory) throws Exception {
    X509Bundle authority =
        certificate("authority").setIsCertificateAuthority(true).buildSelfSigned();
    X509Bundle node = certificate("node").addSanIpAddress("127.0.0.1").buildIssuedBy(authority);
    Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM());
    Files.writeString(directory.resolve("node.crt"), node.getCertificatePEM());
    Files.writeString(directory.resolve("node.key"), node.getPrivateKeyPEM());
  }

  private static CertificateBuilder certificate(String name) {
    return new CertificateBuilder()
        .subject("CN=" + name)
        .notBefore(Instant.now().minusSeconds(3600))
        .notAfter(Instant.now().plusSeconds(3600));
  }
}

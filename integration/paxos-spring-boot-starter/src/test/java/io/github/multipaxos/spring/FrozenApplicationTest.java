package io.github.multipaxos.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.annotation.Transactional;

/**
 * Compiles the application that the pages of the baseline show, and runs it. It throws an exception
 * if a result is wrong. Its sources are with the other frozen programs, whose module lacks Spring.
 */
class FrozenApplicationTest {

  private static final String ADVICE =
      "Change the library. Change a program only by an upgrade step of the changelog.";
  private static final Path SOURCES =
      Path.of(
          "../../testing/paxos-system-tests/src/test/resources/compatibility/6a99f207/programs/spring");

  @TempDir private static Path classes;

  /**
   * The build keeps this jar off the class path. It lies beside spring-tx in Maven's repository.
   */
  private static Path springJdbc() throws URISyntaxException {
    URL other = Transactional.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(Path.of(other.toURI()).toString().replace("spring-tx", "spring-jdbc"));
  }

  @BeforeAll
  static void compile() throws URISyntaxException {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-parameters", "--release=25"));
    arguments.addAll(
        List.of(
            "-classpath",
            System.getProperty("java.class.path") + File.pathSeparator + springJdbc()));
    arguments.addAll(List.of("-sourcepath", SOURCES.toString(), "-d", classes.toString()));
    arguments.add(SOURCES.resolve("Application.java").toString());
    ByteArrayOutputStream messages = new ByteArrayOutputStream();

    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));

    assertThat(exitCode).as("%s%n%s", ADVICE, messages.toString(UTF_8)).isZero();
  }

  @Test
  void runsItsTest(@TempDir Path data) throws Exception {
    runs("testMember", data);
  }

  @ParameterizedTest
  @ValueSource(strings = {"memberAndClient", "transactions"})
  @Tag("full")
  void runs(String role, @TempDir Path data) throws Exception {
    URL[] path = {classes.toUri().toURL(), springJdbc().toUri().toURL()};
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
      Method program = loader.loadClass("Application").getMethod(role, Path.class, Path.class);
      thread.setContextClassLoader(loader);

      assertThatNoException().as(ADVICE).isThrownBy(() -> program.invoke(null, SOURCES, data));
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}

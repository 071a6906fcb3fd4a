package io.github.multipaxos.examples.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.github.multipaxos.transport.netty.Loopback;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compiles and runs programs that were written for commit 3bd5dd14. Each runs a cluster and throws
 * an exception if a result is wrong. They are resources, so that no refactoring reaches them.
 */
class FrozenProgramsTest {

  private static final String ADVICE = "Change the library, never the programs.";

  @TempDir private static Path classes;

  @BeforeAll
  static void compile() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    arguments.addAll(List.of("-classpath", System.getProperty("java.class.path")));
    try (Stream<Path> sources = Files.list(RecordedLines.BASELINE.resolve("programs"))) {
      sources.forEach(it -> arguments.add(it.toString()));
    }
    ByteArrayOutputStream messages = new ByteArrayOutputStream();

    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));

    assertThat(exitCode).as("%s%n%s", ADVICE, messages.toString(UTF_8)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"QuickStart", "SessionClient", "CustomLog", "CustomTransport"})
  void runs(String program, @TempDir Path data) throws Exception {
    String members =
        Stream.of(1, 2, 3)
            .map(id -> id + "=127.0.0.1:" + Loopback.freePort())
            .collect(joining(","));
    Object arguments = new String[] {data.toString(), members};
    URL[] path = {classes.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
      Method main = loader.loadClass(program).getMethod("main", String[].class);

      assertThatNoException().as(ADVICE).isThrownBy(() -> main.invoke(null, arguments));
    }
  }
}

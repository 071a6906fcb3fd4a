package io.github.multipaxos.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the class in the README without starting it, which {@link ThreeTerminalsIT} does. */
class ReadmeTest {

  private static final String PLAIN = "docs/use/plain.md";
  private static final Path EXAMPLE =
      Path.of("src/main/java/io/github/multipaxos/examples/counter/Counter.java");

  @Test
  void hasAtMostTwentyLinesBesideItsImports() throws IOException {
    String source = QuickStart.block("java");

    assertThat(source.substring(source.indexOf("class ")).lines()).hasSizeLessThanOrEqualTo(20);
  }

  @Test
  void passesTheTestThatTheManualShows(@TempDir Path directory) throws Exception {
    Files.writeString(
        directory.resolve("BankTest.java"),
        QuickStart.block("docs/use/testing-your-application.md", "java"));
    try (QuickStart source = new QuickStart(directory);
        URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      source.compile();
      source.compile("BankTest.java");
      Constructor<?> test = loader.loadClass("BankTest").getDeclaredConstructor();
      Method method = test.getDeclaringClass().getDeclaredMethod("keepsTheMoneyWhenAReplicaFails");
      AccessibleObject.setAccessible(new AccessibleObject[] {test, method}, true);

      method.invoke(test.newInstance());
    }
  }

  @Test
  void thePlainInterfaceCompilesAsItIs(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("Counter.java"), QuickStart.block(PLAIN, "java"));
    try (QuickStart source = new QuickStart(directory)) {
      source.compile("Counter.java");
    }

    assertThat(directory.resolve("Counter.class")).exists();
  }

  @Test
  void thePlainInterfaceHasTheStateMachineOfTheExampleWordForWord() throws IOException {
    String example = Files.readString(EXAMPLE);

    assertThat(QuickStart.block(PLAIN, "java"))
        .contains(example.substring(example.indexOf("/**"), example.lastIndexOf('}')));
  }
}

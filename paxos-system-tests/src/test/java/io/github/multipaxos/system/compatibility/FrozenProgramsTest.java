package io.github.multipaxos.system.compatibility;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.github.multipaxos.transport.netty.Loopback;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compiles the programs of earlier releases with this one, and runs them. Each gets an empty
 * directory, three members, and the directory of its source. The starter's tests run the program
 * that needs Spring.
 */
@Execution(ExecutionMode.CONCURRENT) // the programs mostly wait, with their default timers
class FrozenProgramsTest {

  @ParameterizedTest
  @CsvSource({
    "3bd5dd14, QuickStart",
    "3bd5dd14, SessionClient",
    "022ffe1c, RemoteLock",
    "022ffe1c, CustomService",
    "022ffe1c, StateOnDisk",
    "022ffe1c, Transfer",
    "0b0a6a96, Warehouses",
    "0b0a6a96, JakartaTransfer",
    "e21705e9, readme/QuickStart",
    "e21705e9, tutorial/Tutorial",
    "e21705e9, fleet/FleetSettings",
    "414d053a, readme/QuickStart",
    "414d053a, names/OwnNames",
    "414d053a, tutorial/Tutorial",
    "414d053a, holds/TimersAndOutbox",
    "8ac17231, readme/QuickStart",
    "8ac17231, tutorial/Tutorial",
    "8ac17231, keys/KeysAndOutbox"
  })
  @Tag("full")
  void runsTheOlderOnes(String release, String program, @TempDir Path classes, @TempDir Path data)
      throws Exception {
    runs(release, program, classes, data);
  }

  @ParameterizedTest
  @CsvSource({
    "3bd5dd14, CustomLog",
    "3bd5dd14, CustomTransport",
    "a7acbd5f, shop/NextRelease",
    "a7acbd5f, shop/RowsAndTrace"
  })
  void runs(String release, String program, @TempDir Path classes, @TempDir Path data)
      throws Exception {
    FrozenPrograms compiled =
        FrozenPrograms.compile(release, System.getProperty("java.class.path"), classes, program);
    String members =
        Stream.of(1, 2, 3)
            .map(id -> id + "=127.0.0.1:" + Loopback.freePort())
            .collect(joining(","));
    Path sources = FrozenPrograms.sourceOf(release, program).getParent();
    Object arguments = new String[] {data.toString(), members, sources.toString()};
    try (URLClassLoader loader = compiled.onThisRelease()) {
      String name = program.substring(program.indexOf('/') + 1);
      Method main = loader.loadClass(name).getMethod("main", String[].class);

      assertThatNoException()
          .as(FrozenPrograms.ADVICE)
          .isThrownBy(() -> main.invoke(null, arguments));
    }
  }
}

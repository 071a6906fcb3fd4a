package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.system.quickstart.QuickStart.Program;
import io.github.multipaxos.transport.netty.Loopback;
import io.netty.channel.epoll.Epoll;
import io.netty.util.Version;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Run by each module of {@code paxos-frameworks}, with the versions that its BOM selects. */
@Tag("full")
@Timeout(180)
@EnabledIfSystemProperty(named = "framework.netty", matches = ".+")
class FrameworkIT {

  private static final String LOG_SOCKETS =
      "-Dorg.slf4j.simpleLogger.log.io.github.multipaxos.transport.netty.mesh.EventLoops=debug";

  @TempDir private Path directory;

  @Test
  void allOfNettyHasTheVersionOfTheFramework() {
    assertThat(Version.identify().values().stream().map(Version::artifactVersion).distinct())
        .singleElement()
        .asString()
        .startsWith(System.getProperty("framework.netty") + ".");
  }

  @Test
  void theQuickStartRunsWithEpollWithNioAndOnTheModulePath() throws IOException {
    String jars = dependenciesInTheReadme();
    String classPath = jars + File.pathSeparator + ".";
    String modules = "io.github.multipaxos.replica";

    try (QuickStart nodes = new QuickStart(Program.BANK, directory)) {
      nodes.makePatient();
      nodes.compile();
      nodes.start(LOG_SOCKETS, "-cp", classPath, "Bank");
      nodes.start(LOG_SOCKETS, "-Dio.netty.transport.noNative=true", "-cp", classPath, "Bank");
      nodes.start("--module-path", jars, "--add-modules", modules, "-cp", ".", "Bank");

      nodes.awaitTotal(15);
      nodes.awaitOutput(1, Epoll.isAvailable() ? "uses native epoll" : "uses NIO");
      nodes.awaitOutput(2, "uses NIO");
      nodes.awaitOutput(3, "listening node=3");
    }
  }

  @Test
  void theCounterNeedsOnlyTheDependencyInTheReadme() throws IOException {
    String classPath = dependenciesInTheReadme() + File.pathSeparator + ".";

    try (QuickStart nodes = new QuickStart(Program.COUNTER, directory)) {
      nodes.makePatient();
      nodes.compile();
      for (int id = 1; id <= 3; id++) {
        nodes.start("-cp", classPath, "Counter");
      }

      nodes.awaitTotal(15);
    }
  }

  @Test
  void servesMetricsWithTheMicrometerOfTheFramework() throws Exception {
    try (QuickStart source = new QuickStart(Program.BANK, directory);
        URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      source.compile();
      Constructor<?> bank = loader.loadClass("Bank").getDeclaredConstructor();
      bank.setAccessible(true);
      try (Replica<?, ?, ?> replica =
              Replica.start(
                  (ReplicaMachine<?, ?, ?>) bank.newInstance(),
                  1,
                  Loopback.members(1).toString(),
                  directory.resolve("data"));
          OperationsServer server =
              OperationsServer.start(
                  replica.node(), OperationsOptions.onPort(Loopback.freePort()))) {
        replica.whenReady().get();
        assertThat(replica.read(state -> state.toString()).get()).isEqualTo("State[balances={}]");

        try (InputStream in = server.page().resolve("/metrics").toURL().openStream()) {
          assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
              .contains("paxos_leading{", "_seconds_bucket{");
        }
      }
    }
  }

  /** Returns the path of the jars that the README names, and of those that they bring. */
  private static String dependenciesInTheReadme() throws IOException {
    List<String> names =
        Pattern.compile("<artifactId>(.+?)<")
            .matcher(QuickStart.block("xml"))
            .results()
            .map(it -> it.group(1))
            .toList();
    Pattern wanted =
        Pattern.compile(
            "("
                + String.join("|", names)
                + "|paxos-(core|log|transport|codec|host|client)|slf4j|netty|protobuf-java)-.*");
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(jar -> wanted.matcher(new File(jar).getName()).matches())
        .collect(Collectors.joining(File.pathSeparator));
  }
}

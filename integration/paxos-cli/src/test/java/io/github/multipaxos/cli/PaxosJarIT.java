package io.github.multipaxos.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the packaged command: one jar, in its own process. */
class PaxosJarIT {

  @TempDir private Path directory;
  @TempDir private Path output;
  private Child process;

  private int run(String... arguments) throws IOException {
    process =
        Jvm.small(64)
            .jar(Path.of("target/paxos.jar"))
            .addAll(List.of(arguments))
            .start(output.resolve("out"), output.resolve("err"));
    return process.awaitExit();
  }

  @Test
  void looksIntoALogThatIsOpenInAnotherProcess() throws Exception {
    try (FileLog log = FileLog.in(directory)) {
      NodeId node = NodeId.of(1);
      log.open(new ClusterId("shop"), node, Set.of(node), it -> {}, (reason, cause) -> {});

      assertThat(run("log", "verify", directory.toString())).isZero();

      assertThat(process.output()).startsWith("intact: 1 segment");
      assumeTrue(Files.isReadable(Path.of("/proc/locks")));
      assertThat(process.errors().lines())
          .containsExactly(
              directory
                  + " is in use by process "
                  + ProcessHandle.current().pid()
                  + "; the output may be slightly out of date");
    }
  }

  @Test
  @Tag("full")
  void complainsInASentence() throws Exception {
    assertThat(run("log", "verify")).isEqualTo(64);
    assertThat(run("log", "verify", output + "/nowhere")).isEqualTo(66);
    assertThat(process.errors().lines()).containsExactly(output + "/nowhere does not exist");
    assertThat(run("status", "--endpoint", "127.0.0.1:1")).isEqualTo(69);
    assertThat(process.errors().lines()).hasSize(1);
  }

  @Test
  void printsItsVersionLevelAndCommit() throws IOException {
    Attributes manifest;
    try (JarFile jar = new JarFile("target/paxos.jar")) {
      manifest = jar.getManifest().getMainAttributes();
    }
    String commit = manifest.getValue("Paxos-Commit");
    boolean isClone = Files.exists(Path.of("../../.git"));
    assertThat(commit).matches(isClone ? "[0-9a-f]{40}(-dirty)?" : "[0-9a-f]{40}|unknown");

    for (String line : List.of("--version", "log verify --version")) {
      assertThat(run(line.split(" ", -1))).isZero();
      assertThat(process.output().lines())
          .containsExactly(
              "paxos " + manifest.getValue("Implementation-Version"),
              "level " + Versions.NEWEST_LEVEL,
              "commit " + commit);
    }
  }

  /** Prints what the command has set, when it exits. */
  static final class CacheSettings {
    public static void main(String[] arguments) {
      Runnable print = () -> System.out.println("ttl=" + Security.getProperty(arguments[0]));
      Runtime.getRuntime().addShutdownHook(new Thread(print));
      PaxosCommand.main(new String[] {"--version"});
    }
  }

  @Test
  @Tag("full")
  void cachesNoHostNames() throws IOException {
    process =
        Jvm.small(64)
            .main(CacheSettings.class)
            .add("networkaddress.cache.ttl")
            .start(output.resolve("out"));

    assertThat(process.awaitExit()).isZero();
    assertThat(process.output()).contains("ttl=0");
  }

  @Test
  @Tag("full")
  @DisabledOnOs(OS.WINDOWS)
  void aWaitingCandidateOutlivesASignalToReloadAndHidesNettysWarnings() throws IOException {
    try (Child candidate =
        Jvm.small(64)
            .add("-Dio.netty.machineId=none") // Netty warns of this on any machine
            .jar(Path.of("target/paxos.jar"))
            .add("elect", "a", "--value=a", "--timeout=100ms")
            .add("--servers=127.0.0.1:" + Loopback.freePort())
            .start(output.resolve("out"))) {
      await().atMost(Duration.ofMinutes(1)).until(() -> candidate.output().contains("; waiting"));

      candidate.signal("USR1");
      candidate.signal("USR2");

      assertThat(candidate.terminate()).isEqualTo(143);
      assertThat(candidate.output()).doesNotContain("io.netty");
    }
  }

  @Test
  void readsTheProblemOfACall() throws IOException {
    byte[] problem = "{\"code\":\"STARTING\",\"mayBeApplied\":false}".getBytes(UTF_8);
    HttpServer member =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    member.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(503, problem.length);
          exchange.getResponseBody().write(problem);
          exchange.close();
        });
    member.start();
    try {
      String endpoint = "127.0.0.1:" + member.getAddress().getPort();
      assertThat(run("call", "TopUp", "--endpoint", endpoint)).isEqualTo(75);
      assertThat(process.errors()).contains("STARTING");
    } finally {
      member.stop(0);
    }
  }

  @Test
  void describesAServiceFromItsJars() throws IOException {
    String jar = directory.resolve("service.jar").toString();
    String[] packing = {"cf", jar, "-C", "target/test-classes", "io/github/multipaxos/cli"};
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, packing))
        .isZero();
    String machine = OpenApiCommandTest.Converting.class.getName();

    assertThat(run("openapi", machine, "--class-path=" + directory + File.separator + "*"))
        .isZero();
    assertThat(process.output()).contains("\"/requests/Pay\"");
  }

  @Test
  void containsWhatItNeeds() throws IOException {
    try (JarFile jar = new JarFile("target/paxos.jar")) {
      assertThat(jar.stream().map(entry -> entry.getName()))
          .contains("picocli/CommandLine.class", "org/slf4j/Logger.class", "META-INF/LICENSE")
          .noneMatch(name -> name.startsWith("io/micrometer/"));
    }
  }
}

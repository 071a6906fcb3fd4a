package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.web.servlet.ServletWebServerFactoryAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** The exit code of an application that runs as a process of its own. */
class ExitCodeIT {

  private static final String CLOSED = "the beans are destroyed";

  @TempDir Path directory;

  private String main = Application.class.getName();

  /** What the application does, and thus what keeps its process alive. */
  enum Script {
    /** The member fails after {@code main} has started the application. */
    FAIL,
    /** The same, and {@code main} never returns. */
    FAIL_AND_BLOCK,
    /** The main group fails alone, and then the lock service makes the whole host fail. */
    FAIL_AFTER_MAIN,
    /** A runner waits for the member, which fails. */
    FAIL_IN_RUNNER,
    /** A runner waits for the member, which is closed. */
    STOP_IN_RUNNER,
    /** The application is closed while its member is healthy. */
    CLOSE
  }

  @Test
  void isAFailureIfTheHostOfAFleetMustRestart() throws Exception {
    assertThat(run("fleet", "keep-alive", Script.FAIL)).as(output()).isEqualTo(3);
    assertThat(output()).contains(CLOSED);
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "fleet, web, FAIL, 3",
    "fleet, plain, FAIL_AND_BLOCK, 3",
    "fleet, plain, FAIL_IN_RUNNER, 3",
    "host, plain, FAIL_IN_RUNNER, 3",
    "node, plain, FAIL_IN_RUNNER, 3",
    "node, plain, STOP_IN_RUNNER, 0",
    "fleet, web, CLOSE, 0"
  })
  void tellsAFailureFromANormalStop(String member, String kind, Script script, int code)
      throws Exception {
    assertThat(run(member, kind, script)).as(output()).isEqualTo(code);
    assertThat(output()).contains(CLOSED);
  }

  @Tag("full")
  @Test
  void isAFailureIfTheHostFailsAfterItsMainGroup() throws Exception {
    String[] locks = {"--paxos.main=default", "--paxos.coordination=true"};
    assertThat(run("fleet", "keep-alive", Script.FAIL_AFTER_MAIN, locks)).as(output()).isEqualTo(3);
  }

  @Tag("full")
  @Test
  void isThatOfAGeneratorWithoutAnOrder() throws Exception {
    assertThat(run("node", "plain", Script.FAIL_IN_RUNNER, "--code=7")).as(output()).isEqualTo(7);
  }

  /** Outside a fleet, the liveness probe decides when a web application ends. */
  @Tag("full")
  @Test
  void isLeftToAWebApplicationWhoseLoneNodeHasFailed() throws Exception {
    assertThat(run("node", "web", Script.FAIL_IN_RUNNER, "--then-exit")).as(output()).isEqualTo(42);
  }

  @Tag("full")
  @Test
  void isLeftToAContainerThatHasStartedTheApplication() throws Exception {

    main =
        Files.writeString(
                directory.resolve("Container.java"),
                """
                class Container {
                  public static void main(String[] arguments) throws Exception {
                    var start = Class.forName("%s").getDeclaredMethod("start", String[].class);
                    start.setAccessible(true);
                    var context = (org.springframework.context.ConfigurableApplicationContext)
                        start.invoke(null, (Object) arguments);
                    while (context.isActive()) {
                      Thread.sleep(10);
                    }
                  }
                }
                """
                    .formatted(main))
            .toString();

    assertThat(run("fleet", "plain", Script.FAIL)).as(output()).isZero();
    assertThat(output()).contains(CLOSED);
  }

  private int run(String member, String kind, Script script, String... more)
      throws IOException, InterruptedException {
    Path data = Files.createDirectory(directory.resolve("data"));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-Djava.io.tmpdir=" + directory, "-Dscript=" + script));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(main);
    command.add("--spring.main.web-application-type=" + (kind.equals("web") ? "servlet" : "none"));
    command.add("--spring.main.keep-alive=" + kind.equals("keep-alive"));
    command.addAll(List.of("--server.address=127.0.0.1", "--server.port=0"));
    command.addAll(List.of("--paxos.data=" + data, "--paxos.segment-bytes=1m"));
    if (member.equals("fleet")) {
      Files.createFile(data.resolve(".volume"));
      command.add("--paxos.fleet.address=" + Loopback.fleetAddress(1));
      command.addAll(
          List.of("--paxos.fleet.self=0", "--paxos.fleet.size=1", "--paxos.bootstrap=true"));
    } else {
      command.addAll(List.of("--paxos.id=1", "--paxos.members=" + Loopback.members(1)));
    }
    if (member.equals("host")) {
      command.addAll(List.of("--paxos.main=default", "--paxos.coordination=true"));
    }
    command.addAll(List.of(more));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile())
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(output()).isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private String output() throws IOException {
    return Files.readString(directory.resolve("output"));
  }

  @ImportAutoConfiguration({
    PaxosAutoConfiguration.class,
    ServletWebServerFactoryAutoConfiguration.class
  })
  static class Application {

    private static final Script SCRIPT = Script.valueOf(System.getProperty("script"));

    public static void main(String[] arguments) throws InterruptedException {
      start(arguments);
    }

    @SuppressWarnings("unchecked") // the only state machine takes strings
    static ConfigurableApplicationContext start(String[] arguments) throws InterruptedException {
      ConfigurableApplicationContext context = SpringApplication.run(Application.class, arguments);
      if (SCRIPT == Script.FAIL || SCRIPT == Script.FAIL_AND_BLOCK) {
        fail(context.getBean(PaxosNode.class));
      }
      switch (SCRIPT) {
        case FAIL_AFTER_MAIN -> {
          PaxosHost host = context.getBean(PaxosHost.class);
          host.whenReady().join();
          fail(context.getBean(PaxosNode.class));
          host.awaitStop();
          Thread.sleep(500); // lets the starter see that the host still runs
          var _ =
              host.groups()
                  .get("coordination")
                  .read(
                      Consistency.LOCAL,
                      () -> {
                        throw new OutOfMemoryError("of a test");
                      });
        }
        case FAIL_AND_BLOCK -> new CountDownLatch(1).await();
        case CLOSE -> context.close();
        default -> {}
      }
      if (List.of(arguments).contains("--then-exit")) {
        System.exit(42);
      }
      return context;
    }

    private static void fail(PaxosNode<String, ?> node) {
      var _ = node.propose("word", Duration.ofMinutes(1));
    }

    @Bean
    static Codec<String> commands() {
      return Codec.strings();
    }

    @Bean
    static Echo exhausting() {
      return new Echo() {
        @Override
        public Long apply(String command, Moment at) {
          if (SCRIPT == Script.FAIL_AFTER_MAIN) {
            throw new NoClassDefFoundError("of a test");
          }
          throw new OutOfMemoryError("of a test");
        }
      };
    }

    @Bean
    static ExitCodeGenerator code(Environment environment) {
      return () -> environment.getProperty("code", Integer.class, 0);
    }

    @Bean
    static AutoCloseable farewell() {
      return () -> System.out.println(CLOSED);
    }

    @Bean
    static ApplicationRunner runner(PaxosNode<String, Long> node) {
      return arguments -> {
        if (SCRIPT == Script.FAIL_IN_RUNNER) {
          fail(node);
          node.awaitStop();
        } else if (SCRIPT == Script.STOP_IN_RUNNER) {
          node.close();
          node.awaitStop();
        }
      };
    }
  }
}

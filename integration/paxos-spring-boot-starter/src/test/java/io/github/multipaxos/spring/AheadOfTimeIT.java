package io.github.multipaxos.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.util.ClassUtils;

/** Processes applications ahead of time, trains them as for CDS, and runs them, also on Boot 4. */
@Tag("full")
class AheadOfTimeIT {

  private static final String AOT = "-Dspring.aot.enabled=true ";
  private static final String TRAINING = "-Dspring.context.exit=onRefresh ";
  private static final String MAIN = AheadOfTimeIT.class.getName();
  private static final String STORAGE = " --paxos.data=data --paxos.segment-bytes=1m";

  @TempDir private Path directory;
  private String profile = "one";

  // These types are not public, like those of the tutorial.
  record State(Table<String, Long> sums) {}

  record Add(long amount) {}

  static class Sum extends TableMachine<State, Add, Long> {
    @Override
    public Long apply(Add add, Moment at) {
      return state().sums().merge("all", add.amount(), Long::sum);
    }
  }

  @ImportAutoConfiguration(PaxosAutoConfiguration.class)
  static class Application {
    @Bean
    @Profile("one")
    Sum sum() {
      return new Sum();
    }

    @Bean
    @Profile("one")
    ApplicationRunner add(PaxosClient<Add, Long, String> client) {
      return arguments -> System.out.println("sum=" + client.exec(new Add(5)).get());
    }

    @Bean
    @Profile("two")
    @PaxosGroup("eu")
    Sum europe() {
      return new Sum();
    }

    @Bean
    @Profile("two")
    @PaxosGroup("us")
    Sum america() {
      return new Sum();
    }

    @Bean
    @Profile("two")
    ApplicationRunner show(
        @PaxosGroup("us") Replica<State, Add, Long> us,
        PaxosHost host,
        Coordination locks,
        OperationsServer page) {
      return arguments -> {
        host.whenReady().get();
        System.out.println(
            us.node().group().orElseThrow() + "=" + us.client().exec(new Add(7)).get());
      };
    }

    @Bean
    @Profile("store")
    NodeCustomizer<?> store() {
      return node ->
          node.diskState(
              new DiskState() {
                @Override
                public void linkInto(Path files) {}

                @Override
                public void restoreFrom(Path files) {
                  System.out.println("store erased");
                }
              });
    }

    @Bean
    @Profile("xa")
    @Qualifier("first")
    XADataSource orders() {
      return (XADataSource)
          Proxy.newProxyInstance(
              Application.class.getClassLoader(),
              new Class<?>[] {XADataSource.class},
              (proxy, method, arguments) -> {
                if (method.getDeclaringClass() == Object.class) {
                  return method.invoke("orders", arguments);
                }
                System.out.println("database called");
                throw new SQLException("down");
              });
    }

    @Bean
    @Profile("xa")
    ApplicationRunner connect(@Qualifier("first") DataSource source) {
      try {
        source.getConnection().close();
      } catch (SQLException e) {
        System.out.println(e);
      }
      return arguments -> System.out.println("got " + source.getClass().getSimpleName());
    }
  }

  /** Spring finds the generated code only for a main class that is not nested. */
  public static void main(String[] args) {
    try {
      SpringApplication.run(Application.class, args).close();
    } catch (RuntimeException e) {
      e.printStackTrace(System.out); // Spring only logs it, and this class path has no logger.
      throw e;
    }
  }

  private static String member() {
    return " --paxos.id=1 --paxos.members=" + Loopback.members(1) + STORAGE;
  }

  @Test
  void aMemberRunsButRefusesPropertiesThatNeedOtherBeans() throws Exception {
    process(" --paxos.id=1");

    train(AOT + MAIN + member());
    assertHas("sum=5", java(0, AOT + MAIN + member()));
    assertHas(
        "give the build the same properties",
        java(1, AOT + MAIN + member() + " --paxos.coordination=true"));
  }

  @Test
  void aFleetWithGroupsAndPortsRuns() throws Exception {
    profile = "two";
    String settings =
        STORAGE
            + " --paxos.main=eu --paxos.coordination=true --paxos.bootstrap=true"
            + " --paxos.fleet.self=0 --paxos.fleet.size=1 --paxos.fleet.address="
            + Loopback.fleetAddress(1)
            + " --paxos.serve.listen=127.0.0.1:"
            + Loopback.freePort()
            + " --paxos.status.listen=127.0.0.1:"
            + Loopback.freePort();
    process(settings);

    train(AOT + MAIN + settings);
    Files.createFile(Files.createDirectory(directory.resolve("data")).resolve(".volume"));
    assertHas("us=7", java(0, AOT + MAIN + settings));
  }

  @Test
  void aRemoteClientRuns() throws Exception {
    String address = "127.0.0.1:" + Loopback.freePort();
    process(" --paxos.servers=" + address);
    var settings =
        Map.of(
            "id",
            1,
            "members",
            Loopback.members(1),
            "data",
            directory.resolve("server"),
            "serve.listen",
            address);

    try (var server = Replica.start(new Sum(), Settings.of(settings))) {
      server.whenReady().get();
      assertHas("sum=5", java(0, AOT + MAIN + " --paxos.servers=" + address));
    }
  }

  @Test
  void transactionsReachTheirDatabaseButNotInTraining() throws Exception {
    assumeTrue(ClassUtils.isPresent("jakarta.transaction.TransactionManager", null));
    profile = "xa";
    String settings = member() + " --paxos.transactions.enabled=true";
    process(settings);

    train(AOT + MAIN + settings);
    String output = java(0, AOT + MAIN + settings);

    assertHas("database called", output);
    assertHas("got EnlistingDataSource", output);
  }

  @Test
  void trainingDialsNobodyAndNeedsNoSettings() throws Exception {
    try (var peer =
        ServerSocketChannel.open()
            .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
      peer.configureBlocking(false);
      String address = "127.0.0.1:" + peer.socket().getLocalPort();

      train(MAIN);
      train(MAIN + " --paxos.servers=" + address);
      train(
          MAIN
              + STORAGE
              + " --paxos.id=1 --paxos.members="
              + Loopback.members(1)
              + ",2="
              + address);

      assertNull(peer.accept());
    }
  }

  @Test
  void trainingLeavesAStoreOnDiskAlone() throws Exception {
    profile = "one,store";
    String output = java(0, TRAINING + MAIN);
    assertFalse(output.contains("store erased"), output);
    assertHas("store erased", java(0, MAIN + member()));
  }

  @Test
  void theCommandsOfTheManualBuildAndUseAnArchive() throws Exception {
    // A deeper module runs this test again, with another version of Spring Boot.
    Path page =
        Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
            .map(it -> it.resolve("deploy/README.md"))
            .filter(Files::exists)
            .findFirst()
            .orElseThrow();
    List<String> commands =
        Files.readAllLines(page).stream()
            .filter(it -> it.startsWith("java ") && it.endsWith(" -jar app/app.jar"))
            .map(it -> it.substring("java ".length()))
            .toList();
    layOutAsExtracted(Files.createDirectory(directory.resolve("app")));

    assertLeftNothing(java(0, commands.get(0) + member()));
    String output =
        java(0, "-Xshare:on -Xlog:class+load:file=loaded " + commands.get(1) + member());

    assertHas("sum=5", output);
    assertTrue(
        Files.readString(directory.resolve("loaded"))
            .contains(Replica.class.getName() + " source: shared objects file"));
  }

  /** Writes a jar whose manifest names the jars of the class path, as Spring's tool does. */
  private static void layOutAsExtracted(Path app) throws Exception {
    var tool = java.util.spi.ToolProvider.findFirst("jar").orElseThrow();
    List<String> names = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path jar = app.resolve(names.size() + ".jar");
      if (Files.isDirectory(Path.of(entry))) {
        assertEquals(0, tool.run(System.out, System.err, "c0Mf", "" + jar, "-C", entry, "."));
      } else if (Files.exists(Path.of(entry))) {
        Files.copy(Path.of(entry), jar);
      } else {
        continue;
      }
      names.add(jar.getFileName().toString());
    }
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, MAIN);
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", names));
    new JarOutputStream(Files.newOutputStream(app.resolve("app.jar")), manifest).close();
  }

  private static void assertHas(String text, String output) {
    assertTrue(output.contains(text), output);
  }

  private void train(String arguments) throws Exception {
    assertLeftNothing(java(0, TRAINING + arguments));
  }

  private void assertLeftNothing(String output) throws Exception {
    assertFalse(output.contains("database called"), output);
    assertFalse(Files.exists(directory.resolve("data")), output);
    try (Stream<Path> left = Files.list(directory.resolve("tmp"))) {
      assertEquals(List.of(), left.toList());
    }
  }

  /** Does what the goal {@code process-aot} does. */
  private void process(String settings) throws Exception {
    java(
        0,
        "org.springframework.boot.SpringApplicationAotProcessor "
            + MAIN
            + " sources resources classes group artifact"
            + settings);
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none", "-cp", classPath(), "-d", directory.resolve("classes").toString()));
    try (Stream<Path> files = Files.walk(directory.resolve("sources"))) {
      files.filter(Files::isRegularFile).forEach(it -> arguments.add(it.toString()));
    }
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)));
  }

  private String classPath() {
    return directory.resolve("classes")
        + File.pathSeparator
        + System.getProperty("java.class.path");
  }

  private String java(int exitCode, String arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")),
                "-Dspring.main.web-application-type=none",
                "-Dspring.profiles.active=" + profile,
                "-cp",
                classPath()));
    command.addAll(List.of(arguments.split(" ", -1)));
    if (!arguments.contains(TRAINING)) {
      command.addAll(List.of("--paxos.client.timeout=1m", "--paxos.client.ttl=1m"));
    }
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES), Files.readString(output));
      assertEquals(exitCode, process.exitValue(), Files.readString(output));
      return Files.readString(output);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}

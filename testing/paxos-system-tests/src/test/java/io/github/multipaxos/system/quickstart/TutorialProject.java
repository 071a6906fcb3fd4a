package io.github.multipaxos.system.quickstart;

import static io.github.multipaxos.testkit.process.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tutorial's project in a directory, and a shell for the commands of a page. Maven and Gradle
 * get a local repository and a home there, so they neither see nor change an installed library.
 */
final class TutorialProject implements AutoCloseable {

  private static final String PAGE = "docs/use/tutorial.md";
  private static final String SMALL = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

  private final Path home;
  private final Path project;
  private final String page;
  private final String statusAddress = "127.0.0.1:" + Loopback.freePort();
  private final Site site;

  /** Saves the tutorial's classes. The commands that are run must be those of {@code page}. */
  TutorialProject(Path home, String page) throws IOException {
    this.home = home;
    this.project = Files.createDirectory(home.resolve("bank"));
    this.page = Files.readString(QuickStart.root().resolve(page));
    List<String> sources = QuickStart.blocks(PAGE, "java");
    save("src/main/java/Bank.java", sources.get(0));
    save("src/test/java/BankTest.java", sources.get(1));
    save("src/main/java/Server.java", sources.get(2));
    save("src/main/java/Teller.java", sources.get(3));
    site = Site.in(home);
  }

  Path file(String name) {
    return project.resolve(name);
  }

  void save(String name, String text) throws IOException {
    Files.createDirectories(file(name).getParent());
    Files.writeString(file(name), text);
  }

  Path localRepository() {
    return home.resolve("repository");
  }

  /** Returns the jars of this build that the test itself uses. */
  static List<Path> jars() throws IOException {
    List<Path> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path target = Path.of(entry).toAbsolutePath().getParent();
      if (target != null && target.startsWith(QuickStart.root()) && target.endsWith("target")) {
        String module = target.getParent().getFileName().toString();
        Path jar = target.resolve(module + "-" + version() + ".jar");
        if (Files.exists(jar) && !jars.contains(jar)) {
          jars.add(jar);
        }
      }
    }
    assertThat(jars).as("the jars of this build").isNotEmpty();
    return jars;
  }

  static String version() throws IOException {
    Matcher version =
        Pattern.compile("<version>(.+?)<")
            .matcher(Files.readString(QuickStart.root().resolve("pom.xml")));
    assertThat(version.find()).isTrue();
    return version.group(1);
  }

  /** Copies the jars of this build and their poms into a Maven repository. */
  static void copyModules(Path repository) throws IOException {
    for (Path jar : jars()) {
      Path module = jar.getParent().getParent();
      copy(jar, repository, module.getFileName().toString(), "jar");
      copy(module.resolve("pom.xml"), repository, module.getFileName().toString(), "pom");
    }
  }

  /** Leaves in the local repository what installing this build would. */
  void installLibrary() throws IOException {
    copyModules(localRepository());
    copy(QuickStart.root().resolve("pom.xml"), localRepository(), "paxos-parent", "pom");
    copy(
        QuickStart.root().resolve("integration/paxos-bom/pom.xml"),
        localRepository(),
        "paxos-bom",
        "pom");
  }

  private static void copy(Path file, Path repository, String artifact, String type)
      throws IOException {
    Path directory = repository.resolve("io/github/multipaxos/" + artifact + "/" + version());
    Files.createDirectories(directory);
    Files.copy(file, directory.resolve(artifact + "-" + version() + "." + type));
  }

  /** Runs a command that the page shows, and returns its output. */
  String runFromPage(String command) throws Exception {
    assertThat(page).containsPattern("(?m)(^ *|`)" + Pattern.quote(command) + "(`|$)");
    return run(command);
  }

  /** Runs a command, which must succeed, and returns its output. */
  String run(String command) throws Exception {
    Child child = finish(command);
    assertThat(child.awaitExit()).as("%s%n%s", command, child.output()).isZero();
    return child.output();
  }

  /** Runs a command, which must fail, and returns its output. */
  String runFailing(String command) throws Exception {
    Child child = finish(command);
    assertThat(child.awaitExit()).as(command).isNotZero();
    return child.output();
  }

  /** Only the timeout of the test limits a build, which may download in silence. */
  private Child finish(String command) throws IOException, InterruptedException {
    Child child = start("command", command);
    child.process().waitFor();
    return child;
  }

  /** Runs one server on free ports, and calls it with the teller, curl and the command paxos. */
  void serveTheTeller(String classPath) throws Exception {
    List<String> settings = QuickStart.blocks(PAGE, "properties");
    String clientAddress = "127.0.0.1:" + Loopback.freePort();
    String callAddress = "127.0.0.1:" + Loopback.freePort();
    save(
        "server.properties",
        (settings.get(0) + settings.get(2))
            .replace("0.0.0.0:7201", callAddress)
            .replace("1=a:7001,2=b:7001,3=c:7001", Loopback.members(1).toString())
            .replace("/var/lib/bank", "data")
            .replace("0.0.0.0:7101", clientAddress)
            .replace("127.0.0.1:8081", statusAddress));
    save(
        "teller.properties",
        settings.get(1).replace("a:7101,b:7101,c:7101", clientAddress).replace("=30s", "=90s")
            + "client.ttl=5m\n");
    String command =
        "java --enable-native-access=ALL-UNNAMED -cp '" + classPath + "' Server server.properties";
    assertThat(page).contains(command);
    Child server = start("server", command);
    await().until(() -> !server.isAlive() || TutorialTest.isReady(statusAddress, List.of()));
    assertThat(server.isAlive()).as(server::output).isTrue();

    assertThat(
            runFromPage(
                "java --enable-native-access=ALL-UNNAMED -cp '"
                    + classPath
                    + "' Teller teller.properties"))
        .contains("bob has 30");

    String curl = page.lines().filter(it -> it.startsWith("curl ")).findFirst().orElseThrow();
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(run(curl.replace("localhost:7201", "--silent " + callAddress)).strip())
          .isEqualTo("5");
    }

    Files.copy(
        QuickStart.root().resolve("integration/paxos-cli/target/paxos.jar"), file("paxos.jar"));
    String ready = "node 1 of cluster bank is ready";
    assertThat(runFromPage("java -jar paxos.jar status")).contains(ready);
    assertThat(page).contains(ready);
    run("java -jar paxos.jar snapshot"); // This fails without the setting status.changes.
  }

  private Child start(String name, String command) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", "exec " + command).directory(project.toFile());
    String java = System.getProperty("java.home");
    String repository = "-Dmaven.repo.local=" + localRepository();
    Map<String, String> variables = shell.environment();
    variables.put("JAVA_HOME", java);
    variables.put("PATH", Path.of(java, "bin") + File.pathSeparator + variables.get("PATH"));
    variables.put("JAVA_TOOL_OPTIONS", SMALL + " -Djava.io.tmpdir=" + home);
    variables.put("MAVEN_OPTS", repository + " -Dstyle.color=never");
    variables.remove("MAVEN_ARGS");
    variables.put("GRADLE_USER_HOME", home.resolve("gradle").toString());
    variables.put("GRADLE_OPTS", repository + " -Dorg.gradle.daemon=false");
    variables.put("PAXOS_ENDPOINT", statusAddress);
    return site.launch(name, shell);
  }

  @Override
  public void close() {
    site.close();
  }
}

package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page on installing, with an empty local repository. It needs Maven Central. */
@Tag("full")
@Timeout(900)
@DisabledOnOs(OS.WINDOWS)
class InstallingIT {

  private static final String PAGE = "docs/use/installing.md";

  @TempDir private Path directory;

  @Test
  void compilesTheBankWithBuiltPackagesAndTheBom() throws Exception {
    try (TutorialProject bank = new TutorialProject(directory, PAGE)) {
      Path packages = directory.resolve("packages");
      bank.run(forThePomsOnly(command(1).replace("/srv/packages", packages.toString())));
      TutorialProject.copyModules(packages);
      String additions =
          String.join("", QuickStart.blocks(PAGE, "xml"))
              .replace("/srv/packages", packages.toString());
      bank.save(
          "pom.xml",
          QuickStart.block("docs/use/tutorial.md", "xml")
              .replaceAll("(paxos-\\w+</artifactId>)\\s*<version>.*</version>", "$1")
              .replace("<build>", additions + "<build>"));
      bank.save(
          "src/main/java/Names.java",
          "import java.security.Security; class Names { void turnOffTheCache() { %s } }"
              .formatted(QuickStart.block(PAGE, "java")));
      assertThat(installed(bank, "paxos-bom", "pom")).doesNotExist();

      bank.run("mvn compile");

      assertThat(bank.file("target/classes/Bank.class")).exists();
      assertThat(bank.file("target/classes/Names.class")).exists();
    }
  }

  @Test
  void installsFromTheSources() throws Exception {
    try (TutorialProject bank = new TutorialProject(directory, PAGE)) {
      bank.run(forThePomsOnly(command(0)));

      assertThat(installed(bank, "paxos-parent", "pom")).exists();
      assertThat(installed(bank, "paxos-bom", "pom")).exists();
    }
  }

  @Test
  void installsSingleJarsWithTheirPoms() throws Exception {
    try (TutorialProject bank = new TutorialProject(directory, PAGE)) {
      Files.copy(QuickStart.root().resolve("pom.xml"), bank.file("parent.pom"));
      for (Path jar : TutorialProject.jars()) {
        Files.copy(jar, bank.file(jar.getFileName().toString()));
      }

      for (String line : command(2).lines().toList()) {
        bank.run(line);
      }

      assertThat(installed(bank, "paxos-parent", "pom")).exists();
      assertThat(installed(bank, "paxos-core", "jar")).exists();
      assertThat(installed(bank, "paxos-core", "pom")).content().contains("slf4j-api");
    }
  }

  /** Builds a copy of the module, because the build that runs this test uses the original. */
  @Test
  void fetchesAndRunsThePaxosCommandFromBuiltPackages() throws Exception {
    try (TutorialProject bank = new TutorialProject(directory, PAGE)) {
      Path sources = directory.resolve("sources");
      copySources(sources, "pom.xml", "LICENSE", ".mvn", ".ci");
      copySources(sources, "integration/paxos-cli/pom.xml", "integration/paxos-cli/src/main");
      bank.installLibrary();
      String packages = directory.resolve("packages").toString();
      bank.run(
          command(1)
              .replace("./mvnw", "mvn -f '" + sources.resolve("integration/paxos-cli") + "'")
              .replace("/srv/packages", packages));
      String repositories = QuickStart.blocks(PAGE, "xml").get(0);
      bank.save(
          "pom.xml",
          QuickStart.block("docs/use/tutorial.md", "xml")
              .replace("<build>", repositories.replace("/srv/packages", packages) + "<build>"));

      String output = "";
      for (String line : command(3).lines().toList()) {
        output = bank.run(line);
      }

      assertThat(output).contains("paxos " + TutorialProject.version());
      assertThat(bank.file("paxos.jar"))
          .hasSameBinaryContentAs(sources.resolve("integration/paxos-cli/target/paxos.jar"));
    }
  }

  private static void copySources(Path to, String... names) throws IOException {
    for (String name : names) {
      try (Stream<Path> files = Files.walk(QuickStart.root().resolve(name))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = to.resolve(QuickStart.root().relativize(file));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        }
      }
    }
  }

  private static String command(int index) throws IOException {
    List<String> commands = QuickStart.blocks(PAGE, "sh");
    assertThat(commands).hasSize(4);
    return commands.get(index).strip();
  }

  /** Leaves out the modules with code, because the build that runs this test uses their jars. */
  private static String forThePomsOnly(String command) {
    assertThat(command).startsWith("./mvnw ");
    return command.replace(
        "./mvnw", "mvn -f '" + QuickStart.root() + "' -pl integration/paxos-bom -am");
  }

  private static Path installed(TutorialProject bank, String artifact, String type)
      throws IOException {
    String version = TutorialProject.version();
    return bank.localRepository()
        .resolve(Path.of("io/github/multipaxos", artifact, version))
        .resolve(artifact + "-" + version + "." + type);
  }
}

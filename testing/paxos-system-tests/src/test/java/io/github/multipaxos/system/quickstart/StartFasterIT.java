package io.github.multipaxos.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Trains the tutorial's bank as the manual says, and starts its server from the archive. */
@Tag("full")
@Timeout(600)
@DisabledOnOs(OS.WINDOWS)
class StartFasterIT {

  private static final String PAGE = "deploy/README.md";

  @TempDir private Path directory;

  @Test
  void theTrainingLeavesOnlyAnArchiveThatTheServerUses() throws Exception {
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    Path bank = Files.createDirectory(directory.resolve("bank"));
    fill(Files.createDirectory(bank.resolve("lib")));
    Files.writeString(
        bank.resolve("server.properties"),
        "id=1\ndata=data\nsegment-bytes=1m\nmembers=" + Loopback.members(1));

    try (Site site = Site.in(directory)) {
      site.launch("training", shell(commandsWith("ArchiveClassesAtExit"), "")).awaitSuccess();
      assertThat(temporary).isEmptyDirectory();
      assertThat(bank.toFile().list())
          .containsExactlyInAnyOrder("lib", "server.properties", "classpath", "bank.jsa");

      String command = "exec " + commandsWith("SharedArchiveFile");
      Child server = site.launch("server", shell(command, "-Xshare:on -Xlog:class+load"));
      server.awaitOutput(" Bank source: shared objects file");
      server.awaitOutput(Replica.class.getName() + " source: shared objects file");
      server.awaitOutput(".NettyTransport source: shared objects file");
    }
  }

  private static String commandsWith(String option) throws IOException {
    return QuickStart.blocks(PAGE, "sh").stream()
        .filter(it -> it.contains(option + "=bank.jsa"))
        .findFirst()
        .orElseThrow();
  }

  /** Compiles the bank, and saves it and the class path of this test as jars. */
  private void fill(Path lib) throws IOException {
    Path classes = Files.createDirectory(directory.resolve("classes"));
    List<String> tutorial = QuickStart.blocks("docs/use/tutorial.md", "java");
    Files.writeString(classes.resolve("Bank.java"), tutorial.get(0));
    Files.writeString(classes.resolve("Server.java"), tutorial.get(2));
    Files.writeString(
        classes.resolve("Training.java"),
        QuickStart.block(PAGE, "java").replace(":17001", ":" + Loopback.freePort()));
    QuickStart.compile(classes, "Bank.java", "Server.java", "Training.java");

    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    String path = classes + File.pathSeparator + System.getProperty("java.class.path");
    int count = 0;
    for (String entry : path.split(File.pathSeparator, -1)) {
      Path jar = lib.resolve(count++ + ".jar");
      if (Files.isRegularFile(Path.of(entry))) {
        Files.copy(Path.of(entry), jar);
      } else if (Files.isDirectory(Path.of(entry)) && !entry.endsWith("test-classes")) {
        assertThat(tool.run(System.out, System.err, "c0Mf", "" + jar, "-C", entry, ".")).isZero();
      }
    }
  }

  private ProcessBuilder shell(String commands, String options) {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", commands).directory(directory.resolve("bank").toFile());
    Path programs = Path.of(System.getProperty("java.home"), "bin");
    builder.environment().merge("PATH", "" + programs, (old, first) -> first + ":" + old);
    builder.environment().put("TMPDIR", directory.resolve("tmp").toString());
    builder.environment().put("JDK_JAVA_OPTIONS", "-Xmx256m -XX:TieredStopAtLevel=1 " + options);
    return builder;
  }
}

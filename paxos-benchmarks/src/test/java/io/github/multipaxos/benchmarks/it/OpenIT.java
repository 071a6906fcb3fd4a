package io.github.multipaxos.benchmarks.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command {@code open} of the packaged jar. */
@Tag("full")
class OpenIT {

  @TempDir private Path directory;

  /** Returns the jar in the build directory, which contains the directory of the test classes. */
  private static Path jar() {
    URL classes = OpenIT.class.getProtectionDomain().getCodeSource().getLocation();
    return Path.of(URI.create(classes.toString())).resolveSibling("benchmarks.jar");
  }

  @Test
  void opensBothLogsAndDeletesThem() throws Exception {
    Path work = directory.resolve("work");
    Child open =
        Jvm.small(128)
            .jar(jar())
            .add("open", "--slots", 20000, "--repeat", 1, "--directory", work)
            .add("--jvm", String.join(" ", Jvm.smallOptions(96)))
            .start(directory.resolve("out.txt"), directory.resolve("err.txt"));
    int code = open.awaitExit();

    String told = open.errors();
    assertThat(code).as(told).isZero();
    assertThat(told).contains("[20,000 slots] opened in ");
    List<String> out = Files.readAllLines(directory.resolve("out.txt"));
    assertThat(out).filteredOn(line -> line.startsWith("|         1,000 |")).hasSize(1);
    assertThat(out).filteredOn(line -> line.startsWith("|        20,000 |")).hasSize(1);
    assertThat(out).last().asString().startsWith("|         ratio |");
    assertThat(work).isEmptyDirectory();
  }
}

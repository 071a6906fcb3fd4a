package io.github.multipaxos.table.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A store in a process with another RocksDB, or with too few descriptors (rules ST1 and ST14). */
@EnabledOnOs(OS.LINUX)
class ProcessIT {
  @TempDir private Path directory;

  /** Packs directories into jars, from which a class can be loaded without a further descriptor. */
  private String classPath() {
    List<String> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      String jar = entry;
      if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
        jar = directory.resolve(jars.size() + ".jar").toString();
        ToolProvider.findFirst("jar")
            .orElseThrow()
            .run(System.out, System.err, "c0Mf", jar, "-C", entry, ".");
      }
      jars.add(jar);
    }
    return String.join(File.pathSeparator, jars);
  }

  private String run(String classPath, int exitCode) throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                "sh",
                "-c",
                "ulimit -n 300 && exec \"$@\"",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:-UseContainerSupport", // That would open files at odd moments.
                "-cp",
                classPath,
                ShortProcess.class.getName(),
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      int actual = process.waitFor();
      String text = Files.readString(output);
      assertThat(actual).as(text).isEqualTo(exitCode);
      return text;
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void eachUseOutlastsAShortageOfDescriptors() throws Exception {
    String output = run(classPath(), 0);

    for (String step : List.of("open", "write", "restore", "get", "scan", "erase")) {
      assertThat(output).contains(step + " with 0 has waited");
    }
  }

  @Test
  void aClassOfAnotherRocksDbFailsTheStart() throws Exception {
    Path other = directory.resolve("other");
    // Only a compaction needs this class.
    Files.createFile(
        Files.createDirectories(other.resolve("org/rocksdb")).resolve("CompactRangeOptions.class"));

    String output = run(other + File.pathSeparator + System.getProperty("java.class.path"), 1);

    assertThat(output)
        .contains("cannot use the RocksDB in", "rocksdbjni-", "ClassFormatError", "Use the version")
        .doesNotContain("waited");
  }
}

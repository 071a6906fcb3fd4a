package io.github.multipaxos.benchmarks.child;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ResourceUsageTest {

  private static final int BYTES = 1 << 20;

  @TempDir private Path directory;

  /** For the column "disk B/op". */
  @Test
  @EnabledOnOs(OS.LINUX)
  void countsWhatIsWrittenToTheDisk() throws IOException {
    assumeThat(Files.getFileStore(directory).type()).isNotEqualTo("tmpfs"); // it has no disk
    long before = ResourceUsage.now().writtenBytes();
    assumeThat(before).isNotNegative(); // some containers hide it

    Files.write(directory.resolve("file"), new byte[BYTES], CREATE_NEW, WRITE, SYNC);

    assertThat(ResourceUsage.now().writtenBytes() - before).isGreaterThanOrEqualTo(BYTES);
  }
}

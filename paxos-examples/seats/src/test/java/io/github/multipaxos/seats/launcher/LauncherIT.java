package io.github.multipaxos.seats.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Jvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class LauncherIT {

  @TempDir Path temporary;

  @Test
  void servesThroughTheDeathOfItsLeaderAndLeavesNothing() throws Exception {
    assertThat(run(0, "--check")).contains("Open http://127.0.0.1:", "All checks have passed.");
    assertThat(temporary).isEmptyDirectory();
    assertThat(ProcessHandle.allProcesses().flatMap(it -> it.info().commandLine().stream()))
        .noneMatch(line -> line.contains(temporary.toString()));
  }

  @Test
  void explainsItsOptions() throws Exception {
    assertThat(run(0, "--help")).startsWith("Usage: mvn -Pseats");
    assertThat(run(2, "--prot")).contains("unknown option --prot", "--port PORT");
  }

  private String run(int expectedCode, String option) throws Exception {
    Process process =
        Jvm.small(256)
            .add("-Djava.io.tmpdir=" + temporary)
            .main(Launcher.class)
            .add(option)
            .builder()
            .redirectErrorStream(true)
            .start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor()).as(output).isEqualTo(expectedCode);
      return output;
    } finally {
      process.destroy();
    }
  }
}

package io.github.multipaxos.testkit.simulation.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Jvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class DeterminismTest {

  @Test
  void ofASeedIsTheSameInAnotherJvm() throws IOException, InterruptedException {
    long first = LocalDate.now().toEpochDay();
    Process other =
        Jvm.with(List.of("-XX:+UseSerialGC"))
            .main(TraceHashes.class)
            .add(first)
            .builder()
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();

    List<String> here = TraceHashes.of(first);
    String there = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(other.waitFor()).isZero();
    assertThat(there.lines().toList()).isEqualTo(here);
    assertThat(here).doesNotHaveDuplicates();
  }
}

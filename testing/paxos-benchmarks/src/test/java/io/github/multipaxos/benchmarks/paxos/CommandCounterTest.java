package io.github.multipaxos.benchmarks.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandCounterTest {

  @ParameterizedTest
  @CsvSource({"0, 8", "100000, 100000"})
  void keepsTheCountInASnapshotOfTheGivenSize(long wanted, int size) throws IOException {
    byte[] snapshot = ByteBuffer.allocate(size).putLong(7).array();
    ByteArrayInputStream in = new ByteArrayInputStream(snapshot);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CommandCounter counter = new CommandCounter(wanted);

    counter.restore(in);
    counter.snapshot().writeTo(out);

    assertThat(in.available()).isZero();
    assertThat(out.toByteArray()).isEqualTo(snapshot);
  }
}

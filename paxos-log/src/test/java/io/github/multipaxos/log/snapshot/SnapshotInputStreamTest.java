package io.github.multipaxos.log.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class SnapshotInputStreamTest {

  /** The application reads a backup from such a stream, and may go on after an exception. */
  @Test
  void returnsOnlyStoredBytesAfterAFailedRead() throws IOException {
    byte[] content = {1, 2, 3};
    AtomicBoolean fails = new AtomicBoolean(true);
    SnapshotInputStream.Source source =
        (target, offset) -> {
          if (fails.getAndSet(false)) {
            throw new IOException("Input/output error");
          }
          return target.put(content).position();
        };

    try (InputStream in = new SnapshotInputStream(source, content.length, () -> {})) {
      assertThatIOException().isThrownBy(in::read);

      assertThat(in.readAllBytes()).isEqualTo(content);
    }
  }
}

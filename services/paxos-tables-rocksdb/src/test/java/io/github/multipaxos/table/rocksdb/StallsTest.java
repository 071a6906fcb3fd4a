package io.github.multipaxos.table.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Which failures to open a file are waited for, and which stop the member (rule ST14). */
class StallsTest {
  private static final String OPENING = "While open a file for appending: /data/000009.sst: ";

  private final Stalls stalls = new Stalls(/* isPatient= */ true);

  private static Gate.Call<Boolean> failingOnce(String reason, boolean isInRocksDb) {
    AtomicBoolean hasFailed = new AtomicBoolean();
    return () -> {
      if (hasFailed.getAndSet(true)) {
        return true;
      } else if (isInRocksDb) {
        throw new RocksDBException(
            OPENING + reason, new Status(Status.Code.IOError, Status.SubCode.None, reason));
      }
      throw new FileSystemException("/data/MANIFEST-1", null, reason);
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Too many open files",
        "Too many open files in system",
        "No file descriptors available"
      })
  void aLackOfDescriptorsIsWaitedFor(String reason) throws RocksDBException, IOException {
    assertThat(stalls.outlast(failingOnce(reason, /* isInRocksDb= */ true))).isTrue();
    assertThat(stalls.outlast(failingOnce(reason, /* isInRocksDb= */ false))).isTrue();
    assertThat(stalls.isShortage("IO error: " + OPENING + reason)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Input/output error",
        "Eingabe-/Ausgabefehler",
        "Permission denied",
        "Disk quota exceeded",
        "Structure needs cleaning"
      })
  void anyOtherErrorIsAFailure(String reason) {
    assertThatThrownBy(() -> stalls.outlast(failingOnce(reason, /* isInRocksDb= */ true)))
        .hasMessageContaining(reason);
    assertThatThrownBy(() -> stalls.outlast(failingOnce(reason, /* isInRocksDb= */ false)))
        .hasMessageContaining(reason);
    assertThat(stalls.isShortage("IO error: " + OPENING + reason)).isFalse();
  }
}

package io.github.multipaxos.log.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressTest {

  private static final int MIB = 1 << 20;

  private final List<String> lines = new ArrayList<>();
  private long seconds;

  private Progress begin(long totalBytes) {
    return new Progress("read", totalBytes, lines::add, () -> TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void isReportedEveryTwoSeconds() throws IOException {
    OutputStream to = begin(10L * MIB).count(OutputStream.nullOutputStream());

    for (seconds = 1; seconds <= 5; seconds++) {
      to.write(new byte[MIB]);
    }

    assertThat(lines).containsExactly("20 % of 10 MiB read", "40 % of 10 MiB read");
  }

  @Test
  void countsWhatIsRead() throws IOException {
    InputStream from = begin(4L * MIB).count(new ByteArrayInputStream(new byte[MIB]));
    from.readNBytes(MIB);
    seconds = 2;

    assertThat(from.read()).isEqualTo(-1);
    assertThat(lines).containsExactly("25 % of 4 MiB read");
  }

  @Test
  void isNotReportedIfTheSizeIsUnknown() {
    Progress progress = begin(0);
    seconds = 9;

    progress.add(MIB);

    assertThat(lines).isEmpty();
  }
}

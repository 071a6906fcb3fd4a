package io.github.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimersTest {

  private final Timers<String> timers = new Timers<>();

  private List<String> dueAt(long millis) {
    List<String> keys = new ArrayList<>();
    Moment at = new Moment(1, millis);
    for (var due = timers.pollDue(at); due.isPresent(); due = timers.pollDue(at)) {
      keys.add(due.get());
    }
    return keys;
  }

  private static byte[] bytesOf(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return out.toByteArray();
  }

  private void restore(byte[] bytes) throws IOException {
    timers.restore(new ByteArrayInputStream(bytes), Codec.strings());
  }

  @Test
  void firesOnceByDeadlineAndThenByKey() {
    timers.schedule("c", 10);
    timers.schedule("a", 11);
    timers.schedule("b", 10);
    timers.schedule("d", 12);

    assertThat(timers.nextDeadlineMillis()).isEqualTo(10);
    assertThat(dueAt(9)).isEmpty();
    assertThat(dueAt(11)).containsExactly("b", "c", "a");
    assertThat(dueAt(12)).containsExactly("d");
    assertThat(timers.size()).isZero();
    assertThat(timers.nextDeadlineMillis()).isEqualTo(Timers.NONE);
  }

  @Test
  void keepsOnlyTheLatestDeadlineOfAKey() {
    timers.schedule("moved", 10);
    timers.schedule("moved", 20);
    timers.schedule("cancelled", 5);

    assertThat(timers.cancel("cancelled")).isTrue();
    assertThat(timers.cancel("cancelled")).isFalse();
    assertThat(timers.deadlineMillis("cancelled")).isEmpty();
    assertThat(timers.deadlineMillis("moved")).hasValue(20);
    assertThat(timers.nextDeadlineMillis()).isEqualTo(20);
    assertThat(dueAt(30)).containsExactly("moved");
  }

  @Test
  void restoresWhatItHadAtTheCaptureAndReadsNoFurther() throws IOException {
    timers.schedule("a", 10);
    timers.schedule("", -3);
    Snapshot snapshot = timers.snapshot(Codec.strings());
    timers.cancel("a");
    timers.schedule("later", 1);
    byte[] bytes = bytesOf(snapshot);
    ByteArrayInputStream in = new ByteArrayInputStream(Arrays.copyOf(bytes, bytes.length + 7));

    timers.restore(in, Codec.strings());

    assertThat(in.available()).isEqualTo(7);
    assertThat(timers.size()).isEqualTo(2);
    assertThat(dueAt(10)).containsExactly("", "a");
  }

  @Test
  void refusesBytesThatAreNotItsOwn() throws IOException {
    timers.schedule("key", 10);
    byte[] bytes = bytesOf(timers.snapshot(Codec.strings()));

    for (int length = 0; length < bytes.length; length++) {
      byte[] truncated = Arrays.copyOf(bytes, length);
      assertThatIOException().isThrownBy(() -> restore(truncated));
    }
    ByteBuffer.wrap(bytes).putInt(16, -1);
    assertThatIOException().isThrownBy(() -> restore(bytes)).withMessageContaining("damaged");
    ByteBuffer.wrap(bytes).putInt(0, 9);
    assertThatIOException().isThrownBy(() -> restore(bytes)).withMessageContaining("format 9");
  }
}

package io.github.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class TokensTest {

  private final Tokens tokens = new Tokens();

  private static Moment at(long millis) {
    return new Moment(1, millis);
  }

  @Test
  void countsWithinAMillisecondAndThenFollowsTheClock() {
    assertThat(tokens.next(at(7))).isEqualTo(7000);
    assertThat(tokens.next(at(7))).isEqualTo(7001);
    assertThat(tokens.next(at(9))).isEqualTo(9000);
  }

  @Test
  void runsAheadOfTheClockAfterALargeRange() {
    assertThat(tokens.next(at(7), 5000)).isEqualTo(7000);
    assertThat(tokens.last()).isEqualTo(11_999);
    assertThat(tokens.next(at(8))).isEqualTo(12_000);
    assertThatIllegalArgumentException().isThrownBy(() -> tokens.next(at(8), 0));
  }

  @Test
  void risesWhateverTheClockSays() {
    assertThat(tokens.next(at(Long.MIN_VALUE + 1))).isEqualTo(1);
    long high = tokens.next(at(Long.MAX_VALUE));

    assertThat(high).isGreaterThan(1L << 60);
    assertThat(tokens.next(at(Long.MAX_VALUE))).isEqualTo(high + 1);
  }

  @Test
  void continuesFromItsCapture() throws IOException {
    tokens.next(at(7), 3);
    Snapshot snapshot = tokens.snapshot();
    tokens.next(at(100));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);

    tokens.restore(new ByteArrayInputStream(out.toByteArray()));

    assertThat(tokens.next(at(7))).isEqualTo(7003);
  }
}

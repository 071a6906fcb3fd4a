package io.github.multipaxos.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class LineTest {

  @Test
  void readsWhatItWrites() {
    Line line = Line.of("error").with("message", "100 % of a=b\nare gone: ü").with("id", 3);

    Line read = Line.parse(line.toString());

    assertThat(line.toString()).doesNotContain("\n").startsWith("error id=3 message=");
    assertThat(read).isEqualTo(line);
  }

  @Test
  void readsNumbers() {
    Line line = Line.parse("drive payload=128 window=16 nanos=5000000000");

    assertThat(line.count("payload")).isEqualTo(128);
    assertThat(line.number("nanos")).isEqualTo(5_000_000_000L);
  }

  @Test
  void rejectsAWordWithoutAValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Line.parse("drive payload"))
        .withMessage("expected name=value, was 'payload' in the line 'drive payload'");
  }

  @Test
  void reportsAMissingValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Line.parse("drive id=1").text("window"))
        .withMessage("missing value window in the line 'drive id=1'");
  }

  @Test
  void reportsAValueThatIsNotANumber() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Line.parse("drive id=one").number("id"))
        .withMessage("value id is not an integer in the line 'drive id=one'");
  }
}

package io.github.multipaxos.protocol.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.PaxosConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtocolLimitsTest {

  @ParameterizedTest
  @CsvSource({
    "0, 1, 1, 1, 1, windowSlots",
    "1, 0, 1, 1, 1, windowBytes",
    "1, 1, 0, 1, 1, batchBytes",
    "1, 1, 1, 0, 1, backlogBytes",
    "1, 1, 1, 1, 0, transferBytesPerTick",
  })
  void nameTheInvalidSetting(
      int windowSlots,
      long windowBytes,
      int batchBytes,
      long backlogBytes,
      long transferBytes,
      String setting) {
    assertThat(new ProtocolLimits(1, 1, 1, 1, 1).windowSlots()).isEqualTo(1);
    assertThatThrownBy(
            () ->
                new ProtocolLimits(
                    windowSlots, windowBytes, batchBytes, backlogBytes, transferBytes))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(setting);
  }

  /** A page that is larger than a frame would be lost each time, and no node could be elected. */
  @Test
  void letNoPageOfAPromiseBeLargerThanTheLargestCommand() {
    int most = PaxosConfig.COMMAND_BYTES_LIMIT;

    assertThat(new ProtocolLimits(1, most, most, 1, 1).pageBytes()).isEqualTo(most);
  }
}

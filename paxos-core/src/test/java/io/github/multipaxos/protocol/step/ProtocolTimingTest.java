package io.github.multipaxos.protocol.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtocolTimingTest {

  @ParameterizedTest
  @CsvSource({"0, 2, 1, heartbeatTicks", "2, 2, 1, electionTicks", "1, 2, 0, retransmitTicks"})
  void namesTheInvalidSetting(
      int heartbeatTicks, int electionTicks, int retransmitTicks, String setting) {
    assertThat(new ProtocolTiming(1, 2, 1, LeaseTerms.OFF).electionTicks()).isEqualTo(2);
    assertThatThrownBy(
            () ->
                new ProtocolTiming(heartbeatTicks, electionTicks, retransmitTicks, LeaseTerms.OFF))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(setting);
  }
}

package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.model.NodeId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientAddressesTest {

  @ParameterizedTest
  @CsvSource({
    "kv-{}.example:7101, 20003, true,  kv-2.example:7101",
    "a:710{},            1,     true,  a:7100",
    "a:710{},            11,    true,  null",
    "3=c:7101,           20003, true,  c:7101",
    "3=c:7101,           20003, false, null",
    "3=c:1 20003=d:1,    20003, true,  d:1"
  })
  void followTheHostOfAReplica(String text, int member, boolean isHosted, String address) {
    assertThat(String.valueOf(ClientAddresses.parse(text).of(NodeId.of(member), isHosted)))
        .isEqualTo(address);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv-{}", "1=kv-{}:7101", "a-{}:1,b-{}:1"})
  void refuseATemplateThatIsNoAddress(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClientAddresses.parse(text))
        .withMessageContaining("one address with {}");
  }
}

package io.github.multipaxos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parses the list of members as people write it. Typing errors are rejected and quoted. */
class MembersTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1=10.0.0.1:7001,2=10.0.0.1:7002",
        "1=host-a.example.com:7001, 2=host_b:7001",
        "1=[::1]:7001,2=[fe80::1%eth0]:7001",
        "1=127.0.0.1:1,2=127.0.0.1:65535"
      })
  void readsWhatItWrites(String text) {
    Members members = Members.parse(text);

    assertThat(members.all()).hasSize(2);
    assertThat(Members.parse(members.toString())).isEqualTo(members);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1=a:7001,2=b:7001,",
        "1=a:7001 2=b:7001",
        " 1 = a:7001 ,\u00A02\t=\tb:7001 ",
        "1=a:7001\n2=b:7001",
        "\uFEFF# members\r\n1=a:7001, # first\r\n\r\n2=b:7001\r\n"
      })
  void readsOrdinaryForms(String text) {
    assertThat(Members.parse(text)).hasToString("1=a:7001,2=b:7001");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1=a:7001;2=b:7001        | 1=a:7001;2=b:7001
          1=a:7001 b:7001          | cannot parse member 'b:7001'
          ,                        | at least one member
          1=a:port                 | write host:port
          1=a;b:7001               | a;b
          1=http://a:7001          | http://a
          1=a:70:01                | a:70
          1=a:0                    | port 0
          1=a:70001                | port 70001
          0=a:7001                 | node id 0
          1=a:7001,1=b:7001        | member 1 is listed twice
          1=a:7001,2=A:7001        | 1=a:7001 and 2=A:7001
          1=a:7001,2=b:7001,3=a:7001 | 1=a:7001 and 3=a:7001
          """)
  void refusesTypingErrorsAndQuotesThem(String text, String quoted) {
    assertThatThrownBy(() -> Members.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(quoted);
  }
}

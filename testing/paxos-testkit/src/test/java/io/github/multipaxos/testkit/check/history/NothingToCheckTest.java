package io.github.multipaxos.testkit.check.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.testkit.check.Budget;
import io.github.multipaxos.testkit.check.history.HistoryModel.Linearizable;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a history which was recorded wrongly is not called linearizable. */
class NothingToCheckTest {

  private static final String WRONG_READ =
      """
      {"process":1,"type":"invoke","op":"write","key":"x","value":1,"time":1}
      {"process":1,"type":"ok","op":"write","key":"x","time":2}
      {"process":1,"type":"invoke","op":"read","key":"x","time":3}
      {"process":1,"type":"ok","op":"read","key":"x","value":2,"time":4}
      """;

  private static RecordedHistory read(String text) throws IOException {
    return RecordedHistory.read(new HistoryReader(new StringReader(text), "test"));
  }

  private static Linearizable verdict(String text) throws IOException {
    return HistoryModel.REGISTER.check(read(text), Budget.defaults()).linearizable();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n \r\n", "\uFEFF"})
  void refusesAFileWithoutEvents(String text) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(MalformedHistoryException.class)
        .hasMessageContaining("no events");
  }

  @ParameterizedTest
  @CsvSource({
    "value,vaule",
    "value,Value",
    "value,values",
    "value,val",
    "value,valeu",
    "value,result",
    "value,v",
    "key,kye",
    "key,KEY",
    "key,k",
    "time,tme",
    "process,proces"
  })
  void namesAMisspeltField(String field, String written) {
    assertThatThrownBy(() -> read(WRONG_READ.replace(field, written)))
        .isInstanceOf(MalformedHistoryException.class)
        .hasMessageStartingWith("test:1: ")
        .hasMessageContainingAll(written, '"' + field + '"');
  }

  @ParameterizedTest
  @ValueSource(strings = {"vlaue", "result"})
  void namesAFieldThatIsMisspeltOnlyInAnswers(String written) {
    assertThatThrownBy(() -> read(WRONG_READ.replace("value\":2", written + "\":2")))
        .hasMessageStartingWith("test:4: ")
        .hasMessageContaining(written);
  }

  @Test
  void acceptsFieldsOfTheRecorderAndJoinedFiles() throws IOException {
    String lostWrite = WRONG_READ.replace("\"value\":2,", "");

    assertThat(verdict(lostWrite.replace("{", "{\"node\":1,\"valid\":true,")))
        .isEqualTo(Linearizable.NO);
    assertThat(verdict(WRONG_READ.replace("{", "\uFEFF{"))).isEqualTo(Linearizable.NO);
  }

  @Test
  void givesNoVerdictWithoutValuesOrAnswers() throws IOException {
    for (String text :
        List.of(
            WRONG_READ.replaceAll("\"value\":.,", ""),
            WRONG_READ.replace("\"ok", "\"info"),
            WRONG_READ.replace("\"ok", "\"fail"))) {
      assertThat(HistoryModel.REGISTER.inputErrorIn(read(text)).orElseThrow())
          .contains("nothing to check");
      assertThat(verdict(text)).isEqualTo(Linearizable.UNKNOWN);
    }
  }

  @ParameterizedTest
  @EnumSource
  void givesNoVerdictWithoutOperations(HistoryModel model) {
    RecordedHistory empty = new RecordedHistory(List.of(), List.of());

    assertThat(model.check(empty, Budget.defaults()).linearizable())
        .isEqualTo(Linearizable.UNKNOWN);
  }
}

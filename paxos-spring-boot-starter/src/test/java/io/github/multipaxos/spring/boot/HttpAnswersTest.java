package io.github.multipaxos.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HttpAnswersTest {

  private final List<String> log = new ArrayList<>();
  private final HttpAnswers answers = new HttpAnswers(log::add);

  @Test
  void logsOnceWhatAMemberCannotReadAndKeepsItFromTheCaller() throws Exception {
    for (String thing : List.of("Gift", "Hold.note", "Gift")) {
      var answer =
          answers.answer(
              new RejectedException(RejectionReason.MEMBERS_UNCHANGED, "member 2 lacks " + thing)
                  .withCode(ErrorCodes.UNREADABLE_COMMAND));

      assertThat(answer.getStatusCode().value()).isEqualTo(409);
      assertThat(String.valueOf(answer.getBody())).contains("upgraded").doesNotContain(thing);
    }

    assertThat(log)
        .satisfiesExactly(
            first -> assertThat(first).contains("member 2 lacks Gift"),
            second -> assertThat(second).contains("member 2 lacks Hold.note"));
  }

  @Test
  void tellsTheCallerNotToRepeatASkippedCommand() throws Exception {
    var answer =
        answers.answer(
            new RejectedException(RejectionReason.TOO_LARGE, "skipped")
                .withCode(ErrorCodes.COMMAND_SKIPPED));

    assertThat(answer.getStatusCode().value()).isEqualTo(422);
  }
}

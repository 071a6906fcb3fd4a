package io.github.multipaxos.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.Encodings;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.web.method.annotation.ExceptionHandlerMethodResolver;

class HttpAnswersTest {

  private final List<String> log = new ArrayList<>();
  private final HttpAnswers answers = new HttpAnswers(log::add);

  @Test
  void logsOnceWhatAMemberCannotReadAndKeepsItFromTheCaller() throws Exception {
    for (String thing : List.of("Gift", "Hold.note", "Gift")) {
      var answer =
          answers.answer(
              new RejectedException(ErrorCodes.UNREADABLE_COMMAND, "member 2 lacks " + thing));

      assertThat(answer.getStatusCode().value()).isEqualTo(409);
      assertThat(String.valueOf(answer.getBody())).contains("upgraded").doesNotContain(thing);
    }

    assertThat(log)
        .satisfiesExactly(
            first -> assertThat(first).contains("member 2 lacks Gift"),
            second -> assertThat(second).contains("member 2 lacks Hold.note"));
  }

  @Test
  void namesWhatTheCodecRefusesInACommandAlsoOfATransaction() throws Exception {
    Codec<String> codec =
        Codec.of(
            command -> {
              throw new IllegalArgumentException("Hold.seat is null");
            },
            bytes -> "");
    Exception invalid = catchException(() -> Encodings.encode(codec, "hold"));
    var against = new RejectedException(ErrorCodes.MEMBERS_UNCHANGED, "rolled back");
    Method handler = new ExceptionHandlerMethodResolver(HttpAnswers.class).resolveMethod(invalid);

    assertThat(handler).isNotNull();
    for (Exception thrown :
        List.of(
            invalid, new CompletionException(invalid), against.withCause(new Exception(invalid)))) {
      var answer = answers.answer(thrown);

      assertThat(answer.getStatusCode().value()).isEqualTo(400);
      assertThat(String.valueOf(answer.getBody())).contains("Hold.seat is null");
    }
  }

  @Test
  void doesNotBlameTheCallerForAnAnswerThatCannotBeEncoded() throws Exception {
    var answer =
        answers.answer(RefusedException.invalid("a bug").withCode(ErrorCodes.CODEC_FAILED));

    assertThat(answer.getStatusCode().value()).isEqualTo(500);
  }

  @Test
  void tellsTheCallerNotToRepeatASkippedCommand() throws Exception {
    var answer = answers.answer(new RejectedException(ErrorCodes.COMMAND_SKIPPED, "skipped"));

    assertThat(answer.getStatusCode().value()).isEqualTo(422);
  }

  @Test
  void aRefusalWithAPauseSaysWhenToRepeatIt() throws Exception {
    var answer =
        answers.answer(new RefusedException("no credit").withRetryAfter(Duration.ofMillis(6500)));

    assertThat(answer.getStatusCode().value()).isEqualTo(429);
    assertThat(answer.getHeaders().getFirst("Retry-After")).isEqualTo("7");
  }

  @Test
  void aUsedKeyInvitesNoRetry() throws Exception {
    var failure = Objects.requireNonNull(ApplyFailure.failureOf(ApplyFailure.ofUsedKey("")));

    var answer = answers.answer(failure);

    assertThat(answer.getStatusCode().value()).isEqualTo(422);
    assertThat(String.valueOf(answer.getBody()))
        .contains("KEY_USED", "has changed nothing", "Do not repeat")
        .doesNotContain("new key");
  }

  @ParameterizedTest
  @CsvSource({
    "TOO_LARGE, STATE_FULL, member 2 is full, 507",
    "OVERLOADED, STATE_DISPUTED, member 2 differs, 503",
    "TOO_LARGE, TOO_LARGE, the result has 3000000 bytes; ask for less at once, 413",
    "TOO_LARGE, TOO_LARGE, the request has 3000000 bytes, 413"
  })
  void answersEachBoundWithItsStatus(String reason, String code, String message, int status)
      throws Exception {
    var answer = answers.answer(new RejectedException(code, message));

    assertThat(answer.getStatusCode().value()).isEqualTo(status);
    assertThat(String.valueOf(answer.getBody())).contains(code).doesNotContain(message);
  }
}

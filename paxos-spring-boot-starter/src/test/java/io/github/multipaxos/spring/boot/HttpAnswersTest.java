package io.github.multipaxos.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.logic.ApplyFailure;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class HttpAnswersTest {

  @Test
  void aUsedKeyIsAConflictThatInvitesNoRetry() throws Exception {
    var failure = Objects.requireNonNull(ApplyFailure.failureOf(ApplyFailure.ofOtherForm("")));

    var answer = new HttpAnswers(message -> {}).answer(failure);

    assertThat(answer.getStatusCode().value()).isEqualTo(409);
    assertThat(String.valueOf(answer.getBody()))
        .contains("KEY_USED", "has changed nothing", "Do not repeat")
        .doesNotContain("new key");
  }
}

package io.github.multipaxos.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.state.Pages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A slow consensus is a slow line or disk, unless other groups have delayed the steps. */
class CrowdedWindowTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final UserCode userCode = new UserCode(new Pages().settings("1=a:1"));
  private long nanos;
  private final Window window = new Window(() -> nanos, TIMEOUT.toNanos(), () -> {});

  private List<PendingOperation<String>> fill() {
    List<PendingOperation<String>> sent = new ArrayList<>();
    while (window.hasRoom()) {
      var operation =
          new PendingOperation<String>(1, nanos, TIMEOUT, userCode, (began, failure) -> {});
      window.enter(operation, nanos);
      sent.add(operation);
    }
    return sent;
  }

  private void answerLate(List<PendingOperation<String>> sent) {
    nanos += Duration.ofSeconds(3).toNanos();
    sent.forEach(window::onDue);
    sent.forEach(it -> it.complete("done"));
  }

  @Test
  void growsOnASlowLine() {
    List<PendingOperation<String>> first = fill();

    answerLate(first);

    assertThat(fill()).hasSizeGreaterThan(first.size());
  }

  @Test
  void shrinksOnACrowdedThread() {
    List<PendingOperation<String>> first = fill();

    window.onCrowded();
    answerLate(first);

    assertThat(fill()).hasSizeLessThan(first.size());
  }
}

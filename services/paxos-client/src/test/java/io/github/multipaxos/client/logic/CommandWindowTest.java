package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionReply.Applied;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommandWindowTest extends WithFakeLink {

  @BeforeEach
  void offer() {
    link.window = 20;
    open();
  }

  private List<CompletableFuture<String>> exec(int count, Duration timeout) {
    return IntStream.range(0, count).mapToObj(i -> client.exec("c", timeout)).toList();
  }

  /** Answers what is in flight after so long, and returns the width that the next commands use. */
  private int round(long millis) {
    clock.advance(millis);
    link.pending(Exec.class).forEach(it -> it.reply(new Applied<>("done")));
    return link.pending(Exec.class).stream()
        .map(it -> (Exec<String>) it.command())
        .mapToInt(it -> (int) (it.sequence() - it.acknowledgedThrough()))
        .max()
        .orElse(0);
  }

  private void widen() {
    exec(200, MINUTE);
    assertThat(List.of(round(1), round(1), round(1), round(1))).containsExactly(6, 12, 20, 20);
  }

  @Test
  void doublesUpToTheOfferAndMarksWhatIsBeyondTheGrantedWindow() {
    widen();

    assertThat(link.proposals.subList(1, link.proposals.size()))
        .allMatch(
            it ->
                it.command() instanceof Exec<String> exec
                    && it.request().isWide()
                        == (exec.sequence() - exec.acknowledgedThrough() > WINDOW));
  }

  @Test
  void opensAFullWindowByAQuarterAtATime() {
    widen();
    List<Integer> runs = new ArrayList<>();

    for (int i = 0; i < 60; i++) {
      int before = link.proposals.size();
      link.pending(Exec.class).get(0).reply(new Applied<>("done"));
      runs.add(link.proposals.size() - before);
    }

    assertThat(runs).containsOnly(0, 6);
  }

  @Test
  void followsTheOfferDownToTheGrantedWindow() {
    widen();

    link.window = 0;

    assertThat(round(1)).isEqualTo(WINDOW);
  }

  @Test
  void staysNarrowWhileCommandsQueueBehindEachOther() {
    widen();
    List<Integer> widths = new ArrayList<>();

    for (int i = 0; i < 80; i++) {
      clock.advance(220);
      link.pending(Exec.class).get(0).reply(new Applied<>("done"));
      widths.add(link.pending(Exec.class).size());
    }

    assertThat(widths.subList(20, 80)).allMatch(it -> it < 2 * WINDOW);
  }

  @Test
  void widensAgainIfRoundsAreSlowWhateverTheirWidth() {
    widen();

    assertThat(round(220)).isLessThanOrEqualTo(10);
    assertThat(List.of(round(220), round(220), round(220))).endsWith(20);
  }

  @Test
  void addsNothingToTheBacklogOfCommandsThatHaveTurnedSlow() {
    widen();
    int sent = link.proposals.size();
    var pending = link.pending(Exec.class);

    for (var slow : pending.subList(0, pending.size() - WINDOW)) {
      clock.advance(100);
      slow.reply(new Applied<>("done"));
    }

    assertThat(link.proposals).hasSize(sent);
  }

  @Test
  void staysBelowAWidthThatTheMemberHasRejected() {
    widen();

    link.pending(Exec.class)
        .subList(13, 18)
        .forEach(it -> it.fail(rejected(ErrorCodes.OVERLOADED)));

    assertThat(List.of(round(20), round(1), round(1))).endsWith(10, 10);
  }

  @Test
  void beginsNarrowAfterAPause() {
    widen();
    while (round(1) > 0) {
      clock.advance(1);
    }

    clock.advance(300);
    exec(20, MINUTE);

    assertThat(link.pending(Exec.class)).hasSize(WINDOW);
  }

  @Test
  void expiresEachWaitingCommandAtItsOwnDeadlineWithOneTimerForAll() {
    exec(WINDOW, MINUTE);
    int timers = clock.timers();
    var first = exec(10, Duration.ofMillis(100));
    var later = exec(10, Duration.ofMillis(200));
    var early = exec(1, Duration.ofMillis(50));
    assertThat(clock.timers()).isEqualTo(timers + 1);

    for (var due : List.of(early, first, later)) {
      clock.advance(due.equals(later) ? 99 : 49);
      assertThat(due).noneMatch(CompletableFuture::isDone);
      clock.advance(1);
      assertThat(due).allMatch(it -> rejectionOf(it).equals(ErrorCodes.DEADLINE));
    }
    assertThat(clock.timers()).isEqualTo(timers);
  }
}

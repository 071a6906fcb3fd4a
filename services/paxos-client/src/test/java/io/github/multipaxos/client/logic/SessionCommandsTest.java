package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionReply.Applied;
import io.github.multipaxos.session.SessionRequest;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionCommandsTest extends WithFakeLink {

  private List<CompletableFuture<String>> execMany(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> client.exec("c" + i, MINUTE)).toList();
  }

  /** Returns a command whose first attempt got no reply, and whose second is pending. */
  private CompletableFuture<String> repeated() {
    var result = client.exec("a", Duration.ofSeconds(2));
    link.only(Exec.class).fail(FakeLink.lost());
    clock.advance(20);
    return result;
  }

  @Test
  void repeatsACommandUnderItsNumber() {
    open();
    var result = repeated();

    assertThat(link.only(Exec.class).command()).isEqualTo(new Exec<>(ID, 1, 0, "a"));
    link.only(Exec.class).reply(new Applied<>("done"));
    assertThat(result).isCompletedWithValue("done");
  }

  @Test
  void movesTheWindowOnlyWhenItsOldestCommandCompletes() {
    open();
    execMany(WINDOW + 2);
    var sent = link.pending(Exec.class);
    assertThat(sent).hasSize(WINDOW);

    sent.get(1).reply(new Applied<>("2"));
    sent.get(2).reply(new Applied<>("3"));
    link.only(Exec.class).reply(new Applied<>("1"));

    assertThat(link.pending(Exec.class))
        .extracting(FakeLink.Proposal::command)
        .containsExactly(new Exec<>(ID, 4, 3, "c4"), new Exec<>(ID, 5, 3, "c5"));
  }

  @Test
  void neverSendsACommandThatTimedOutOrWasCancelledWhileItWaited() {
    var timedOut = client.exec("a", Duration.ofMillis(100));
    client.exec("b").cancel(false);
    var _ = client.exec("c");
    clock.advance(100);
    open();

    assertThat(rejectionOf(timedOut)).isEqualTo(ErrorCodes.DEADLINE);
    assertThat(link.only(Exec.class).command()).isEqualTo(new Exec<>(ID, 1, 0, "c"));
  }

  @Test
  void boundsTheCommandsThatWait() {
    assertThat(execMany(65_536)).noneMatch(CompletableFuture::isDone);
    assertThat(rejectionOf(client.exec("more"))).isEqualTo(ErrorCodes.OVERLOADED);
  }

  @Test
  void waitsAsLongAsTheMemberAsks() {
    open();
    var _ = client.exec("a");
    link.only(Exec.class)
        .fail(new RejectedException(ErrorCodes.OVERLOADED, "busy", Duration.ofSeconds(1)));

    clock.advance(999);
    assertThat(link.pending(Exec.class)).isEmpty();
    clock.advance(1);
    assertThat(link.pending(Exec.class)).hasSize(1);
  }

  @Test
  void saysUnknownIfTheRetriesOfALostCommandAreShed() {
    open();
    var result = repeated();

    for (int millis = 0; millis < 2000; millis += 20) {
      link.pending(Exec.class).forEach(it -> it.fail(rejected(ErrorCodes.OVERLOADED)));
      clock.advance(20);
    }

    assertThat(unknownCodeOf(result)).isEqualTo(ErrorCodes.DEADLINE);
    assertThat(link.proposals.subList(1, link.proposals.size()))
        .extracting(FakeLink.Proposal::command)
        .hasSizeBetween(10, 32) // the budget; without it there would be 100
        .containsOnly(new Exec<>(ID, 1, 0, "a"));
  }

  @Test
  void showsTheMemberAllItsTimeIfTheLinkNoticesALoss() {
    link.noticesLoss = true;
    open();
    var _ = client.exec("a", Duration.ofSeconds(8));
    var first = link.only(Exec.class);

    clock.advance(7999);

    assertThat(first.result()).isNotDone();
  }

  @Test
  void endsALongAttemptSoonAfterTheClientHasClosed() {
    link.noticesLoss = true;
    open();
    var result = client.exec("a", MINUTE);

    var _ = client.closeAsync();
    clock.advance(5000);

    assertThat(unknownCodeOf(result)).isEqualTo(ErrorCodes.STOPPED);
  }

  @Test
  void sendsAnUrgentCommandInItsTurn() {
    open();
    execMany(WINDOW + 1);
    var _ = client.exec("urgent");

    link.pending(Exec.class).forEach(it -> it.reply(new Applied<>("done")));

    assertThat(link.pending(Exec.class))
        .extracting(FakeLink.Proposal::command)
        .containsExactly(new Exec<>(ID, 4, 1, "c4"), new Exec<>(ID, 5, 2, "urgent"));
  }

  @Test
  void resumesEverythingAsSoonAsAnotherMemberIsReached() {
    open();
    var unusedCommand = client.exec("a");
    var unusedQuery = client.query("q");
    link.only(Exec.class).fail(FakeLink.lost());
    link.lastQuery().result().completeExceptionally(FakeLink.lost());

    link.onReconnect.run();

    assertThat(link.only(Exec.class).command()).isEqualTo(new Exec<>(ID, 1, 0, "a"));
    assertThat(link.pending(SessionCommand.KeepAlive.class)).hasSize(1);
    assertThat(link.queries).hasSize(2);
    clock.advance(20);
    assertThat(link.pending(Exec.class)).hasSize(1);
  }

  @Test
  void saysNotAppliedIfNoAttemptCanHaveBeen() {
    open();
    var large = client.exec("a");
    link.only(Exec.class).fail(rejected(ErrorCodes.TOO_LARGE));
    assertThat(rejectionOf(large)).isEqualTo(ErrorCodes.TOO_LARGE);

    var invalid = client.exec("b");
    link.only(Exec.class).fail(RefusedException.invalid("no such seat"));
    assertThat(failureOf(invalid)).isInstanceOf(RefusedException.class);

    var expired = client.exec("c");
    link.only(Exec.class).reply(EXPIRED);
    assertThat(rejectionOf(expired)).isEqualTo(ErrorCodes.NO_SESSION);
  }

  @Test
  void saysUnknownIfAnEarlierAttemptMayHaveBeenApplied() {
    open();
    var timedOut = repeated();
    clock.advance(1980);
    assertThat(unknownCodeOf(timedOut)).isEqualTo(ErrorCodes.DEADLINE);

    var large = repeated();
    link.only(Exec.class).fail(rejected(ErrorCodes.TOO_LARGE));
    assertThat(failureOf(large)).isInstanceOf(OutcomeUnknownException.class);

    var denied = repeated();
    link.only(Exec.class).fail(RefusedException.denied("wrong password"));
    assertThat(failureOf(denied)).isInstanceOf(OutcomeUnknownException.class);

    var dropped = repeated();
    link.only(Exec.class).reply(new SessionReply.ResultDropped<>());
    assertThat(unknownCodeOf(dropped)).isEqualTo(ErrorCodes.RESULT_LOST);

    var expired = repeated();
    link.only(Exec.class).reply(EXPIRED);
    assertThat(unknownCodeOf(expired)).isEqualTo(ErrorCodes.NO_SESSION);
  }

  @Test
  void keepsTheCodeOfTheLastAttempt() {
    open();
    var rejected = repeated();
    link.only(Exec.class)
        .fail(rejected(ErrorCodes.MEMBERS_UNCHANGED).withCode(ErrorCodes.STATE_FULL));
    var refused = repeated();
    link.only(Exec.class).fail(RefusedException.denied("wrong password"));

    assertThat(failureOf(rejected))
        .returns(ErrorCodes.STATE_FULL, it -> ((PaxosException) it).code());
    assertThat(failureOf(refused)).returns(ErrorCodes.DENIED, it -> ((PaxosException) it).code());
  }

  @Test
  void saysAppliedOnlyIfTheSessionHasSaidSo() {
    open();
    var unreadable = client.exec("a");
    link.only(Exec.class).fail(new OutcomeUnknownException(ErrorCodes.UNREADABLE_REPLY, "lost"));
    assertThat(unknownCodeOf(unreadable)).isEqualTo(ErrorCodes.UNREADABLE_REPLY);

    var skipped = client.exec("b");
    link.only(Exec.class).fail(new OutcomeUnknownException(ErrorCodes.RESULT_LOST, "lost"));
    clock.advance(60_000);
    assertThat(unknownCodeOf(skipped)).isNotEqualTo(ErrorCodes.RESULT_LOST);
  }

  @Test
  void survivesAStoppedMemberOnlyIfThereAreOthers() {
    open();
    var result = client.exec("a");
    link.only(Exec.class).fail(rejected(ErrorCodes.STOPPED));
    clock.advance(20);
    link.hasOtherMembers = false;
    link.only(Exec.class).fail(rejected(ErrorCodes.STOPPED));

    assertThat(rejectionOf(result)).isEqualTo(ErrorCodes.STOPPED);
  }

  private record Echo(List<String> applied) implements OwningStateMachine<String, String> {
    @Override
    public String apply(String command, Moment at) {
      applied.add(command);
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  /** Requests are lost, rejected, delayed past their timeout, and applied without a reply. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void appliesEachCommandAsItsOutcomeSays(int seed) {
    Random random = new Random(seed);
    List<String> applied = new ArrayList<>();
    var limits = SessionLimits.defaults().withMaxInFlightCommands(WINDOW).withMaxTtlMillis(2000);
    var cluster = new OwningSessions<>(new Echo(applied), Codec.strings(), limits);
    List<CompletableFuture<String>> results = new ArrayList<>();
    long slot = 0;
    long millis = 0;
    for (int step = 0; step < 3000; step++) {
      if (random.nextInt(5) == 0) {
        results.add(client.exec("c" + results.size(), Duration.ofMillis(random.nextInt(4000))));
      }
      if (!link.proposals.isEmpty() && step % 500 > 80) {
        var proposal = link.proposals.remove(random.nextInt(link.proposals.size()));
        switch (random.nextInt(8)) {
          case 0 -> proposal.fail(rejected(ErrorCodes.OVERLOADED));
          case 1 -> proposal.fail(FakeLink.lost());
          case 2 -> cluster.apply(proposal.request(), new Moment(++slot, millis));
          default ->
              proposal
                  .result()
                  .complete(cluster.apply(proposal.request(), new Moment(++slot, millis)));
        }
      }
      clock.advance(40);
      millis += 40;
      cluster.apply(SessionRequest.tick(), new Moment(++slot, millis));
    }
    clock.advance(4000);

    assertThat(applied).doesNotHaveDuplicates().hasSizeGreaterThan(100);
    for (int i = 0; i < results.size(); i++) {
      if (!results.get(i).isCompletedExceptionally()) {
        assertThat(results.get(i)).isCompletedWithValue("c" + i);
      } else if (failureOf(results.get(i)) instanceof RejectedException) {
        assertThat(applied).doesNotContain("c" + i);
      }
    }
  }
}

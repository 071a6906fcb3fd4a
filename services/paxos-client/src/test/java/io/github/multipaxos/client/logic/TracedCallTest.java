package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.tracing.PaxosTracing;
import io.github.multipaxos.client.tracing.Recorder;
import io.github.multipaxos.session.SessionCommand.Exec;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionReply.Applied;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TracedCallTest extends WithFakeLink {

  private static final String OK = "paxos.call String [code=none, outcome=success, type=String]";
  private static final TraceHeaders HEADERS = new TraceHeaders(Recorder.PARENT, Recorder.STATE);

  private final Recorder recorder = new Recorder();
  private final ObservationRegistry registry = recorder.registry;

  @BeforeEach
  void bind() {
    PaxosTracing.bind(client, registry);
    open();
    link.traces.clear();
  }

  private static <T> T within(Observation caller, Supplier<T> call) {
    Observation.Scope scope = caller.openScope();
    try {
      return call.get();
    } finally {
      scope.close();
    }
  }

  private CompletableFuture<Observation> seenByCallback(CompletableFuture<?> call) {
    return call.handle((value, failure) -> registry.getCurrentObservation());
  }

  @Test
  void isOneSpanOverAllAttemptsOfACommand() {
    Observation caller = Observation.start("http", registry);
    var result = within(caller, () -> client.exec("c", MINUTE));

    link.only(Exec.class).fail(FakeLink.lost());
    clock.advance(1000);
    assertThat(recorder.spans()).isEmpty();
    link.only(Exec.class).reply(new Applied<>("done"));

    assertThat(result).isCompletedWithValue("done");
    assertThat(link.traces).containsExactly(HEADERS, HEADERS);
    assertThat(recorder.spans()).containsExactly(OK);
    assertThat(recorder.stopped.get(0).getParentObservation()).isSameAs(caller);
  }

  @Test
  void isOneSpanOverAllAttemptsOfAQuery() {
    var result = client.query("q");

    link.lastQuery().result().completeExceptionally(rejected(ErrorCodes.DEADLINE));
    clock.advance(1000);
    link.lastQuery().answer(1);

    assertThat(result.getNow(null).value()).isEqualTo("at 1");
    assertThat(link.traces).containsExactly(HEADERS, HEADERS);
    assertThat(recorder.spans()).containsExactly(OK);
  }

  @Test
  void coversTheSessionAndTheViewsOfAClientButNoRenewal() {
    var _ = client.session().exec("c", MINUTE);
    link.only(Exec.class).reply(new Applied<>("done"));
    var unusedOfView = client.on(Runnable::run).exec("c");
    link.only(Exec.class).reply(new Applied<>("done"));
    clock.advance(4000);

    assertThat(recorder.spans()).containsExactly(OK, OK);
    assertThat(link.traces).containsExactly(HEADERS, HEADERS, null);
  }

  @Test
  void runsTheCallbacksOfEachCallInItsCallersTraceAndLeavesNoneBehind() {
    Observation ann = Observation.start("ann", registry);
    Observation bob = Observation.start("bob", registry);
    var ofAnn = seenByCallback(within(ann, () -> client.exec("c")));
    var ofBob = seenByCallback(within(bob, () -> client.query("q")));
    var ofNobody = seenByCallback(client.query("q"));
    List<String> steps = new ArrayList<>();
    recorder.onStep = steps::add;

    link.only(Exec.class).reply(new Applied<>("done"));
    link.queries.get(0).result().completeExceptionally(RefusedException.invalid("no"));
    assertThat(registry.getCurrentObservation()).isNull();
    assertThat(steps).containsExactly("stop", "open", "close", "error", "stop", "open", "close");
    Observation afterwards =
        within(
            ann,
            () -> {
              link.lastQuery().answer(1);
              return registry.getCurrentObservation();
            });

    assertThat(ofAnn).isCompletedWithValue(ann);
    assertThat(ofBob).isCompletedWithValue(bob);
    assertThat(ofNobody.getNow(null).getContext()).isSameAs(recorder.stopped.get(2));
    assertThat(afterwards).isSameAs(ann);
  }

  @Test
  void runsAnAsynchronousCallbackOfADependentFutureInTheCallersTrace() {
    Observation ann = Observation.start("ann", registry);
    var seen =
        within(ann, () -> client.exec("c"))
            .thenApply(String::length)
            .thenApplyAsync(any -> registry.getCurrentObservation());

    link.only(Exec.class).reply(new Applied<>("done"));

    assertThat(seen.join()).isSameAs(ann);
  }

  @Test
  void runsTheCallbackOfTheCallersOwnTimeoutInItsTrace() {
    Observation ann = Observation.start("ann", registry);
    var call = within(ann, () -> client.exec("c"));
    var seen = seenByCallback(call);

    var _ = call.orTimeout(1, TimeUnit.NANOSECONDS);

    assertThat(seen.join()).isSameAs(ann);
  }

  @Test
  void recordsOnlyTheCodeOfAFailureAndPassesTheFailureOn() {
    RefusedException refusal = RefusedException.invalid("ann has no money").withCode("POOR");
    var result = client.exec("pay ann");

    link.only(Exec.class).fail(refusal);

    assertThat(failureOf(result)).isSameAs(refusal);
    assertThat(recorder.spans())
        .containsExactly("paxos.call String [code=POOR, outcome=refused, type=String]");
    assertThat(recorder.stopped.get(0).getError()).hasMessage("refused code=POOR").hasNoCause();
    assertThat(recorder.stopped.get(0).toString()).doesNotContain("ann has", "pay");
  }

  @Test
  void boundsTheCodesOfTheApplicationButNotThoseOfTheLibrary() {
    for (int code = 1; code <= 102; code++) {
      failQuery(RefusedException.invalid("no").withCode("C" + code));
    }
    failQuery(RefusedException.invalid("no").withCode("C1"));
    failQuery(rejected(ErrorCodes.TOO_LARGE));

    assertThat(recorder.stopped.subList(99, 104))
        .extracting(it -> it.getLowCardinalityKeyValue("code").getValue())
        .containsExactly("C100", "other", "other", "C1", "TOO_LARGE");
  }

  @Test
  void tellsARejectionFromAnUnknownOutcome() {
    failQuery(rejected(ErrorCodes.TOO_LARGE));
    var _ = client.exec("c");
    link.only(Exec.class).reply(new SessionReply.ResultDropped<>());

    assertThat(recorder.spans())
        .containsExactly(
            "paxos.call String [code=TOO_LARGE, outcome=rejected, type=String]",
            "paxos.call String [code=RESULT_LOST, outcome=unknown, type=String]");
  }

  private void failQuery(Throwable failure) {
    var _ = client.query("q");
    link.lastQuery().result().completeExceptionally(failure);
  }

  @Test
  void withdrawsACommandThatIsCancelledWhileItWaits() {
    for (int i = 0; i < WINDOW; i++) {
      var _ = client.exec("sent");
    }

    client.exec("waiting").cancel(false);
    link.pending(Exec.class).forEach(it -> it.reply(new Applied<>("done")));

    assertThat(link.pending(Exec.class)).isEmpty();
    assertThat(recorder.spans())
        .containsExactly(
            "paxos.call String [code=none, outcome=cancelled, type=String]", OK, OK, OK);
  }

  @Test
  void endsTheSpanOfACallThatThrows() {
    assertThatNullPointerException().isThrownBy(() -> client.exec("c", null));

    assertThat(recorder.spans())
        .containsExactly("paxos.call String [code=none, outcome=failed, type=String]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"supports", "start", "error", "stop", "open", "close"})
  void losesNoResultAndLeavesNoScopeIfAHandlerThrows(String failing) {
    List<String> steps = new ArrayList<>();
    recorder.onStep =
        step -> {
          steps.add(step);
          if (step.equals(failing)) {
            throw new NoClassDefFoundError("of the handler");
          }
        };
    RefusedException refusal = RefusedException.invalid("no");
    var applied = client.exec("c");
    var refused = client.query("q");

    link.only(Exec.class).reply(new Applied<>("done"));
    link.lastQuery().result().completeExceptionally(refusal);

    assertThat(applied).isCompletedWithValue("done");
    assertThat(failureOf(refused)).isSameAs(refusal);
    assertThat(registry.getCurrentObservationScope()).isNull();
    assertThat(steps).contains(failing);
    assertThat(steps).filteredOn("start"::equals).hasSameSizeAs(recorder.stopped);
    assertThat(steps.contains("close")).isEqualTo(steps.contains("open"));
  }

  @Test
  void recordsNothingAfterTheRegistryIsReplacedByNone() {
    PaxosTracing.bind(client, ObservationRegistry.NOOP);

    var result = client.query("q");
    link.lastQuery().answer(1);

    assertThat(result).isCompleted().isNotInstanceOf(TracedCall.class);
    assertThat(recorder.spans()).isEmpty();
    assertThat(link.traces).containsOnlyNulls();
  }
}

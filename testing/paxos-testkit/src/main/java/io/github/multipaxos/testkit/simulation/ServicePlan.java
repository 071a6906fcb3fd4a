package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.Publishing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the plan of an {@link OwningStateMachine} into one that runs it as an endpoint does. */
final class ServicePlan {

  /** The deadline is compared too, since timers are easily left out of a snapshot. */
  private record State(Object digest, long nextDeadlineMillis) {}

  private ServicePlan() {}

  /**
   * Returns the plan for one run.
   *
   * @param sample a state machine of the application, which is not changed
   */
  static <C, R> Plan<SessionRequest<C>, SessionResponse<R>> of(Plan<C, R> plan, Object sample) {
    Plan.Application<C, R> own = plan.application();
    ServiceClients<C, R> clients = new ServiceClients<>(own.command(), plan.observer());
    return new Plan<>(
        new Plan.Application<>(
            () -> new ServedMachine<>((OwningStateMachine<C, R>) own.machine().get()),
            SessionRequest.codec(own.codec()),
            clients::draw,
            (StateMachine<SessionRequest<C>, SessionResponse<R>> any) ->
                new State(own.digest().apply(own(any)), own(any).nextDeadlineMillis()),
            reads(own.reads()),
            wakeUps(own.wakeUps()),
            watched(own.watched(), sample),
            (response, what) -> {
              if (response instanceof SessionResponse<?> answer
                  && answer.reply() instanceof SessionReply.Applied<?> it) {
                own.checkResult().check(it.result(), what);
              }
            },
            own.checkEvent()),
        plan.line(),
        plan.faults(),
        clients,
        null);
  }

  private static <C, R> OwningStateMachine<C, R> own(
      StateMachine<SessionRequest<C>, SessionResponse<R>> served) {
    return ((ServedMachine<C, R>) served).own();
  }

  @SuppressWarnings("NullAway") // a read that names nothing has no result
  private static <C, R> Plan.ReadPlan<SessionRequest<C>, SessionResponse<R>> reads(
      Plan.ReadPlan<C, R> own) {
    return new Plan.ReadPlan<>(
        random -> {
          C read = own.command().apply(random);
          return read == null ? null : ServiceClients.plain(read);
        },
        (StateMachine<SessionRequest<C>, SessionResponse<R>> any, SessionRequest<C> read) ->
            new SessionResponse<>(
                0,
                new SessionReply.Applied<>(
                    own.peek().apply(own(any), ServiceClients.commandOf(read)))));
  }

  private static <C, R> List<Plan.WakeUp<SessionRequest<C>, SessionResponse<R>>> wakeUps(
      List<Plan.WakeUp<C, R>> own) {
    List<Plan.WakeUp<SessionRequest<C>, SessionResponse<R>>> all = new ArrayList<>();
    all.add(
        new Plan.WakeUp<>(
            any -> ((ServedMachine<C, R>) any).nextDeadlineMillis(), SessionRequest.tick()));
    for (Plan.WakeUp<C, R> each : own) {
      all.add(
          new Plan.WakeUp<>(
              any -> each.deadlineMillis().applyAsLong(own(any)),
              ServiceClients.plain(each.command())));
    }
    return all;
  }

  private static <C, R> List<Plan.Watched<SessionRequest<C>, SessionResponse<R>>> watched(
      List<Plan.Watched<C, R>> own, Object sample) {
    List<Plan.Watched<SessionRequest<C>, SessionResponse<R>>> all = new ArrayList<>();
    for (Plan.Watched<C, R> each : own) {
      all.add(new Plan.Watched<>(any -> each.feed().apply(own(any)), each.prefix()));
    }
    if (own.isEmpty() && feedOf(sample).isPresent()) {
      all.add(new Plan.Watched<>(any -> feedOf(own(any)).orElseThrow(), ""));
    }
    return all;
  }

  /** Returns the feed of a {@code ServiceMachine}; empty for another state machine. */
  private static Optional<Feed<?>> feedOf(Object machine) {
    return machine instanceof Publishing<?> it ? Optional.ofNullable(it.feed()) : Optional.empty();
  }
}

package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.IOException;
import java.io.InputStream;

/**
 * Makes a participant of a {@link Service}, for {@code Endpoint} and {@code RemoteClient}. What
 * {@link ParticipantMachine} says applies here too.
 *
 * <pre>{@code
 * var service = ParticipantService.of(ACCOUNTS);
 * var endpoint = Endpoint.start(service, ParticipantService.machine(ACCOUNTS, new Accounts()), node);
 * var resource = ClusterResource.of(endpoint.client());
 * }</pre>
 */
public final class ParticipantService {

  private ParticipantService() {}

  /**
   * Returns the service for members and clients. It has the name and the events of the given one,
   * whose validator and versions also apply to each command of a transaction.
   */
  public static <C, R, E> Service<ParticipantCommand<C>, ParticipantReply<R>, E> of(
      Service<C, R, E> service) {
    return Service.of(
            service.name(),
            ParticipantCommand.codec(service.requests()),
            ParticipantReply.codec(service.replies()),
            service.events())
        .withValidator(
            request -> request.commands().forEach(it -> service.check(it, Integer.MAX_VALUE)))
        .withVersions(
            request ->
                request.commands().stream().mapToInt(it -> version(service, it)).max().orElse(1))
        .withUrgent(
            request ->
                request.isUrgent()
                    || (request.kind() == ParticipantCommand.Kind.PLAIN
                        && service.isUrgent(request.commands().get(0))));
  }

  /** Searches, because a service only tells whether a version admits a valid command. */
  private static <C> int version(Service<C, ?, ?> service, C command) {
    int refused = 0;
    int admitted = Integer.MAX_VALUE;
    for (int tried = 1; tried > refused; tried = refused + (admitted - refused) / 2) {
      try {
        service.check(command, tried);
        admitted = tried;
      } catch (RefusedException e) {
        refused = tried;
      }
    }
    return admitted;
  }

  /**
   * Returns the state machine for a member.
   *
   * @param service the application's own service, as given to {@link #of}
   * @param machine a new state machine
   */
  public static <C, R, E, M extends Participant<C, R> & ServiceMachine<C, R, E>>
      ServiceMachine<ParticipantCommand<C>, ParticipantReply<R>, E> machine(
          Service<C, R, E> service, M machine) {
    return new Served<>(new ParticipantMachine<>(machine, service.requests()), machine);
  }

  /** Adds the queries and the feed of the application to a {@link ParticipantMachine}. */
  private static final class Served<C, R, E> extends Wrapper.Described
      implements ServiceMachine<ParticipantCommand<C>, ParticipantReply<R>, E> {
    private final ParticipantMachine<C, R> machine;
    private final ServiceMachine<C, R, E> inner;

    Served(ParticipantMachine<C, R> machine, ServiceMachine<C, R, E> inner) {
      this.machine = machine;
      this.inner = inner;
    }

    @Override
    protected Wrapper describe() {
      return Wrapper.of(machine).orElseThrow();
    }

    @Override
    public ParticipantReply<R> query(ParticipantCommand<C> query, Moment at) {
      return switch (query.kind()) {
        case PLAIN -> new Replies.Plain<>(inner.query(query.commands().get(0), at));
        case LIST -> machine.listing();
        default -> throw new IllegalArgumentException("send a step of a transaction as a command");
      };
    }

    @Override
    public Feed<E> feed() {
      return inner.feed();
    }

    @Override
    public ParticipantReply<R> apply(ParticipantCommand<C> command, Moment at) {
      return machine.apply(command, at);
    }

    @Override
    public ParticipantReply<R> apply(ParticipantCommand<C> command, SessionId session, Moment at) {
      return machine.apply(command, session, at);
    }

    @Override
    public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
      machine.onSessionEnd(session, hasExpired, at);
    }

    @Override
    public void onTime(Moment at) {
      machine.onTime(at);
    }

    @Override
    public long nextDeadlineMillis() {
      return machine.nextDeadlineMillis();
    }

    @Override
    public Snapshot snapshot() {
      return machine.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      machine.restore(in);
    }

    @Override
    public long digest() {
      return machine.digest();
    }

    @Override
    public int digestVersion() {
      return machine.digestVersion();
    }

    @Override
    public int digestOnlyVersion() {
      return machine.digestOnlyVersion();
    }

    @Override
    public int newestCommandVersion() {
      return machine.newestCommandVersion();
    }

    @Override
    public StateMachine<?, ?> innermost() {
      return machine.innermost();
    }
  }
}

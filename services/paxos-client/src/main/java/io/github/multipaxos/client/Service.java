package io.github.multipaxos.client;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/**
 * What the members and the clients of a state machine agree on: its name and its codecs. Immutable.
 *
 * @param <C> the type of commands and queries. A query must not change until it is answered, unless
 *     it has a value {@code equals} or its codec is a {@code CborCodec}
 * @param <R> the result type
 * @param <E> the event type
 */
public final class Service<C, R, E> {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  private final String name;
  private final Codec<C> requests;
  private final Codec<R> replies;
  private final Codec<E> events;
  private final Consumer<? super C> validator;
  private final ToIntFunction<? super C> versions;
  private final Predicate<? super C> urgent;

  private Service(
      String name,
      Codec<C> requests,
      Codec<R> replies,
      Codec<E> events,
      Consumer<? super C> validator,
      ToIntFunction<? super C> versions,
      Predicate<? super C> urgent) {
    this.urgent = Objects.requireNonNull(urgent, "urgent");
    this.name = name;
    this.requests = Objects.requireNonNull(requests, "requests");
    this.replies = replies;
    this.events = events;
    this.validator = Objects.requireNonNull(validator, "validator");
    this.versions = Objects.requireNonNull(versions, "versions");
  }

  /**
   * Returns a service that accepts every request that can be decoded.
   *
   * @param name keeps clients away from the members of another service
   * @throws IllegalArgumentException if the name is not 1 to 64 letters, digits, dots, hyphens or
   *     underscores
   */
  public static <C, R, E> Service<C, R, E> of(
      String name, Codec<C> requests, Codec<R> replies, Codec<E> events) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "the name of a service must be 1 to 64 letters, digits, dots, hyphens or underscores,"
              + " was '"
              + name
              + "'");
    }
    return new Service<>(
        name,
        requests,
        Objects.requireNonNull(replies, "replies").withNulls(),
        Objects.requireNonNull(events, "events").withNulls(),
        request -> {},
        request -> 1,
        request -> false);
  }

  /**
   * Returns a copy whose members check each command and query before they propose or run it. An
   * exception in {@code apply} stops every node, so refuse here whatever could cause one.
   *
   * @param validator throws an {@link IllegalArgumentException}, whose message the client gets. It
   *     must be quick and thread-safe, and must not read the state
   */
  public Service<C, R, E> withValidator(Consumer<? super C> validator) {
    return new Service<>(name, requests, replies, events, validator, versions, urgent);
  }

  /**
   * Returns a copy whose members refuse a request of a {@linkplain
   * io.github.multipaxos.StateMachine#newestCommandVersion command version} that is not active yet.
   *
   * <p>For example, a query {@code Fee} would give a wrong answer until version 2 introduces the
   * fee. A {@code TableMachine} holds it back like this:
   *
   * <pre>{@code
   * public Service<Request, Object, Object> service() {
   *   return super.service().withVersions(request -> request instanceof Fee ? 2 : 1);
   * }
   * }</pre>
   *
   * <p>The client gets a refusal with the code {@code INVALID}. {@code Replica.propose} skips this
   * check, so code that calls it must look at {@code node().commandVersion()} itself.
   *
   * @param versions returns the version that introduced a request
   */
  public Service<C, R, E> withVersions(ToIntFunction<? super C> versions) {
    return new Service<>(name, requests, replies, events, validator, versions, urgent);
  }

  /**
   * Returns a copy in which some commands and queries pass an overload, because they end work or
   * let an operator see it. They overtake the requests that wait in a member, but a command does so
   * only if all earlier ones of its client have ended. A member lets 64 pass at a time, and treats
   * more like any others.
   *
   * <p>A {@code TableMachine} overrides {@code service()}, and returns for example {@code
   * super.service().withUrgent(it -> it instanceof Ping)}. Send such commands one at a time,
   * through a client that sends nothing else. On a member, {@code replica.endpoint().client()}
   * creates such a client. {@code Replica.propose} and {@code Replica.read} never skip the queue.
   * An urgent operation may still wait for the commands that were already sent, so give it a
   * timeout of at least one second.
   *
   * @param urgent selects them. It must be quick and thread-safe, and must not read the state
   */
  public Service<C, R, E> withUrgent(Predicate<? super C> urgent) {
    return new Service<>(name, requests, replies, events, validator, versions, urgent);
  }

  /**
   * Returns whether a request is {@linkplain #withUrgent urgent}; false if the predicate throws.
   */
  public boolean isUrgent(C request) {
    try {
      return request instanceof Removal || urgent.test(Keyed.inner(request));
    } catch (RuntimeException e) {
      return false; // a client asks before the validator has seen the request
    }
  }

  /** Returns the name. */
  public String name() {
    return name;
  }

  /** Returns the codec of commands and queries. */
  public Codec<C> requests() {
    return requests;
  }

  /** Returns the codec of results: {@link Codec#withNulls} of the given one. */
  public Codec<R> replies() {
    return replies;
  }

  /** Returns the codec of events: {@link Codec#withNulls} of the given one. */
  public Codec<E> events() {
    return events;
  }

  /**
   * Checks a request, as a member does before it proposes or runs it.
   *
   * @param activeVersion the command version of the cluster
   * @throws RefusedException if the request is invalid, or of a later version
   */
  public void check(C request, int activeVersion) {
    if (request instanceof Removal) {
      throw RefusedException.denied(
          "only the leader removes the rows of an outbox; call deliver(…) on the members");
    }
    if (Keyed.inner(request) instanceof MigrationStep) {
      throw RefusedException.denied("only the leader proposes the steps of a migration");
    }
    String problem = request instanceof Keyed keyed ? keyed.problem() : null;
    if (problem != null) {
      throw RefusedException.invalid(problem);
    }
    int version;
    try {
      validator.accept(Objects.requireNonNull(Keyed.inner(request), "the request is null"));
      version = versions.applyAsInt(Keyed.inner(request));
    } catch (RuntimeException e) {
      throw RefusedException.causedBy(e);
    }
    if (version > activeVersion) {
      throw RefusedException.invalid(
          "the request needs command version "
              + version
              + ", but the cluster uses "
              + activeVersion
              + "; upgrade all members first");
    }
  }

  @Override
  public String toString() {
    return name;
  }
}

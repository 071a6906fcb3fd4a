package io.github.multipaxos.client;

import io.github.multipaxos.Registration;
import io.github.multipaxos.session.SessionId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One session of a {@link PaxosClient}, which renews it in the background. Thread-safe; two objects
 * for the same session are equal.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public interface ClientSession<C, R> {

  /** Returns the id that the state machine sees; empty until the cluster has opened the session. */
  Optional<SessionId> id();

  /** Returns the status, computed from the clock, so that it is right after a pause too. */
  SessionStatus status();

  /** Returns why the session has ended; empty if it has not. */
  Optional<RuntimeException> end();

  /**
   * Works like {@link PaxosClient#exec}, but in this session only: it fails if that has ended. Use
   * it for commands about what this session owns.
   */
  CompletableFuture<Answer<R>> exec(C command, Duration timeout);

  /**
   * Calls a listener with the present status and then with each change, in order. It runs on a
   * thread of the client, where it waits for no other listener and for no executor.
   */
  Registration onStatus(Consumer<SessionStatus> listener);
}

package io.github.multipaxos.client.member;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.LinkedClient;
import java.util.function.LongSupplier;

/** Starts the client of a member as {@link Endpoint#client} does, but without threads. */
public final class EmbeddedClients {

  private EmbeddedClients() {}

  /** Starts a client whose callbacks and events run on the executor of its options. */
  public static <C, R, E> PaxosClient<C, R, E> start(
      Endpoint<C, R, E> member, ClientOptions options, ClientClock clock, LongSupplier keys) {
    return LinkedClient.start(new LocalLink<>(member, options.executor()), options, clock, keys);
  }
}

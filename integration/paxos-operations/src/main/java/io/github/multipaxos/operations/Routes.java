package io.github.multipaxos.operations;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.client.port.RowSource;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What an {@link OperationsServer} serves of a node or a host, to clients that have access. */
interface Routes extends AutoCloseable {

  /** Returns what the probes answer. */
  NodeHealth health(Audience audience);

  /** Returns whether something runs, but has processed no events for too long. */
  boolean isBlocked();

  /** Answers a {@code GET}; empty if there is no such path. */
  Optional<HttpAnswer> read(String path, Exchange exchange, Audience audience);

  /**
   * Begins a change, and returns the sentence that reports it.
   *
   * @throws IllegalArgumentException if the path or the words are wrong
   */
  CompletableFuture<String> change(String path, List<String> words);

  CompletableFuture<InputStream> backup();

  /** Begins an erasure, or throws an {@link IllegalArgumentException}. */
  CompletableFuture<Erasure> erase(ErasureOptions options);

  /**
   * Returns the tables, or throws an {@link IllegalStateException} that says why there are none.
   */
  RowSource rows();

  /** Returns the routes of a group; empty if none has this name. */
  Optional<Routes> group(String name);

  /** Returns why {@link #group} is empty. The name is not repeated. */
  String whyNoGroup(String name);

  /** Measures the load. Called once per second. */
  void sample();

  @Override
  void close();
}

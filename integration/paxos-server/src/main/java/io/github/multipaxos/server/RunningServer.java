package io.github.multipaxos.server;

import io.github.multipaxos.operations.OperationsOptions;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;

/** A node together with its server for clients. */
public interface RunningServer extends AutoCloseable {

  /** Returns the port for clients. */
  int port();

  /** Starts the status page and returns its address. */
  URI serveStatus(OperationsOptions options) throws IOException;

  /** Returns a future that completes with an error message if the node or the server fails. */
  CompletableFuture<String> failure();

  /** Stops everything. Any thread may call it, also while or after another one does. */
  @Override
  void close();
}

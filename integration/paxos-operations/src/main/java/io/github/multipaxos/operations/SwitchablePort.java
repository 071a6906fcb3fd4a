package io.github.multipaxos.operations;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The socket, the connections and the threads of a status port. They remain when one {@link
 * OperationsServer} takes the place of another, so that no client is refused or reset.
 */
final class SwitchablePort implements AutoCloseable {

  private static final Duration REQUEST_LIMIT = Duration.ofSeconds(10);

  private final RequestThreads threads = new RequestThreads(REQUEST_LIMIT);
  private final BackupTransfers backups = new BackupTransfers();
  private final HttpListener listener;
  private @Nullable Service current; // guarded by this

  /** Binds the address. Clients wait until the first call of {@link #serve}. */
  SwitchablePort(OperationsOptions options) throws IOException {
    InetSocketAddress address = options.listen();
    try {
      listener =
          new HttpListener(
              HttpListener.Kind.STATUS, address, options.tls(), REQUEST_LIMIT, threads);
    } catch (IOException e) {
      threads.close();
      throw new IOException(
          "cannot listen on "
              + address.getHostString()
              + ":"
              + address.getPort()
              + " for the status page: "
              + e.getMessage()
              + "; choose another port, or stop the process that uses it",
          e);
    }
    threads.eachSecond(backups::abortStalled);
  }

  InetSocketAddress address() {
    return listener.address();
  }

  BackupTransfers backups() {
    return backups;
  }

  /** Runs a short task once per second, and returns what ends that. */
  Runnable eachSecond(Runnable task) {
    return threads.eachSecond(task);
  }

  /**
   * Gives all further requests to a handler, also those of open connections.
   *
   * @param options say whether further connections are encrypted
   * @param release frees what the handler uses. It runs once: when the port closes, or when the
   *     handler has been replaced and has returned from its last request
   */
  void serve(OperationsOptions options, Consumer<Exchange> handler, Runnable release) {
    Service earlier = replace(new Service(handler, options.tls().isPresent(), release));
    listener.encryptWith(options.tls());
    listener.start(this::handle);
    if (earlier != null) {
      leave(earlier);
    }
  }

  private synchronized @Nullable Service replace(@Nullable Service next) {
    Service earlier = current;
    current = next;
    return earlier;
  }

  private void handle(Exchange exchange) {
    Service service = enter();
    if (service == null) {
      exchange.abort(); // The port has closed.
      return;
    }
    try {
      if (exchange.session().isPresent() == service.isEncrypted) {
        service.handler.accept(exchange);
      } else { // An open connection must not evade the TLS that a later server demands.
        exchange.abort();
      }
    } finally {
      leave(service);
    }
  }

  private synchronized @Nullable Service enter() {
    if (current != null) {
      current.users++;
    }
    return current;
  }

  private void leave(Service service) {
    boolean isLast;
    synchronized (this) {
      isLast = --service.users == 0;
    }
    if (isLast) {
      service.release.run();
    }
  }

  /** Stops listening and closes all connections, without waiting for requests. */
  @Override
  public void close() {
    listener.close();
    backups.close();
    threads.close();
    Service last = replace(null);
    if (last != null) {
      last.release.run(); // The port does not leave, so no request can be the last user.
    }
  }

  /** What one server answers with. */
  private static final class Service {
    private final Consumer<Exchange> handler;
    private final boolean isEncrypted;
    private final Runnable release;

    /** The running requests, and the port until it replaces this service. Guarded by the port. */
    private int users = 1;

    Service(Consumer<Exchange> handler, boolean isEncrypted, Runnable release) {
      this.handler = handler;
      this.isEncrypted = isEncrypted;
      this.release = release;
    }
  }
}

package io.github.multipaxos.operations;

import io.github.multipaxos.client.port.HttpPort;
import io.github.multipaxos.logging.AsyncLogger;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The port for calls over HTTP. It shares no thread, queue or place with a status port, so no load
 * on it can fail a probe (rule SV14).
 */
final class CallPort implements HttpPort {

  private static final Duration REQUEST_LIMIT = Duration.ofSeconds(10);

  /**
   * For so long, a port that closes still refuses the calls of its open connections. If one closed
   * under a call, the caller would not know that its command has not run.
   */
  private static final Duration LAST_CALLS = Duration.ofMillis(300);

  /** Opens the port for a server that has the setting {@code serve.http.listen}. */
  public static final class Opener implements HttpPort.Provider {

    /** Is called by the {@link java.util.ServiceLoader}. */
    public Opener() {}

    @Override
    public HttpPort open(
        InetSocketAddress address, Optional<Supplier<SSLContext>> tls, Callers callers)
        throws IOException {
      CallPort port;
      try {
        port = new CallPort(address, tls);
      } catch (IOException e) {
        throw new IOException(
            "cannot listen for calls on %s:%s: %s; change serve.http.listen, or stop what uses the port"
                .formatted(address.getHostString(), address.getPort(), e.getMessage()),
            e);
      }
      CallRoutes routes = new CallRoutes(callers, port.threads, port.listener.answers);
      port.listener.start(it -> port.threads.execute(it, () -> routes.handle(it)));
      AsyncLogger.of(CallRoutes.LOGGER)
          .info(
              "listens for calls address={}:{} tls={}",
              address.getHostString(),
              port.address().getPort(),
              tls.isPresent());
      return port;
    }
  }

  private final CallThreads threads = new CallThreads();
  private final HttpListener listener;

  private CallPort(InetSocketAddress address, Optional<Supplier<SSLContext>> tls)
      throws IOException {
    listener =
        new HttpListener(HttpListener.Kind.CALLS, address, tls, REQUEST_LIMIT, threads.workers);
  }

  @Override
  public InetSocketAddress address() {
    return listener.address();
  }

  @Override
  public void close() {
    listener.retire();
    threads.close();
    listener.awaitEnd(LAST_CALLS);
    listener.close();
  }
}

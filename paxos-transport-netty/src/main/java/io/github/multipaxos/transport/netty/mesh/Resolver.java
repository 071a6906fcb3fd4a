package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.transport.netty.NettyTransport;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Resolves host names on separate threads. A name server may take seconds to answer, and neither
 * the event loop nor the lookup of another name may wait for that. This class keeps no answer, but
 * the JVM does: by default an address for 30 seconds and a failure for 10. That setting belongs to
 * the application; see {@link NettyTransport}.
 */
final class Resolver implements AutoCloseable {

  /** Looks up one name. May block. */
  interface Lookup {
    InetAddress[] addressesOf(String host) throws UnknownHostException;
  }

  private final Lookup lookup;
  private final ThreadPoolExecutor executor;
  private final Map<String, CompletableFuture<InetAddress[]>> running = new ConcurrentHashMap<>();

  /**
   * Creates a resolver. Each lookup in progress has its own thread, and all who ask for a name
   * meanwhile share its result. A thread ends after a second without work.
   */
  Resolver(String threadName, Lookup lookup) {
    this.lookup = lookup;
    executor =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> {
              Thread thread = new Thread(task, threadName);
              thread.setDaemon(true);
              return thread;
            });
  }

  /**
   * Returns all addresses of {@code host}, at least one. A literal IP address is converted without
   * a lookup.
   */
  CompletableFuture<InetAddress[]> resolve(String host) {
    byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
    if (literal != null) {
      return CompletableFuture.completedFuture(new InetAddress[] {address(host)});
    }
    return running.computeIfAbsent(host, this::start);
  }

  private CompletableFuture<InetAddress[]> start(String host) {
    CompletableFuture<InetAddress[]> addresses = new CompletableFuture<>();
    executor.execute(() -> lookUp(host, addresses));
    return addresses;
  }

  private static InetAddress address(String literal) {
    try {
      return InetAddress.getByName(literal);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private void lookUp(String host, CompletableFuture<InetAddress[]> addresses) {
    try {
      addresses.complete(addressesOf(host));
    } catch (UnknownHostException e) {
      addresses.completeExceptionally(new UnknownHostException("unknown host " + host));
    } catch (RuntimeException e) {
      addresses.completeExceptionally(e);
    }
  }

  private InetAddress[] addressesOf(String host) throws UnknownHostException {
    try {
      return lookup.addressesOf(host);
    } finally {
      // Not remove, which would pass a computeIfAbsent that has not returned yet.
      running.compute(host, (name, finished) -> null);
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}

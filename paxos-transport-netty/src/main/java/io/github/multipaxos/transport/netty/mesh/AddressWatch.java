package io.github.multipaxos.transport.netty.mesh;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a member reachable when its machine gets another address, and its name follows. The sockets
 * of earlier addresses stay open, because an address may return.
 */
final class AddressWatch {

  static final Duration PERIOD = Duration.ofSeconds(10);

  /** Returns the addresses on which the member would listen now. May block. */
  interface Source {
    List<InetSocketAddress> addresses() throws IOException;
  }

  /** Opens a further socket. May block. */
  interface Opener {
    void open(InetSocketAddress address) throws IOException;
  }

  private final Channel first;
  private final Set<InetSocketAddress> bound = ConcurrentHashMap.newKeySet();
  private final Source source;
  private final Opener opener;
  private final Duration period;

  AddressWatch(
      Channel first, List<InetSocketAddress> bound, Source source, Opener opener, Duration period) {
    this.first = first;
    this.bound.addAll(bound);
    this.source = source;
    this.opener = opener;
    this.period = period;
  }

  /** Checks the addresses after each period, until the first socket has closed. */
  void start() {
    if (first.isOpen()) {
      var _ = first.eventLoop().schedule(this::fork, period.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** The lookup of a name must not block the event loop. */
  private void fork() {
    if (first.isOpen()) {
      Thread thread = new Thread(this::check, "paxos-address-watch");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void check() {
    try {
      for (InetSocketAddress address : source.addresses()) {
        if (first.isOpen() && !bound.contains(address)) {
          opener.open(address);
          bound.add(address);
        }
      }
    } catch (IOException e) {
      AsyncLogger.of(NettyTransport.class).debug("keeps its addresses cause={}", e.getMessage());
    }
    start();
  }
}

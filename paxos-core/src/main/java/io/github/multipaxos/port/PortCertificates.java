package io.github.multipaxos.port;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/** Knows the certificates of the ports on which each node serves clients. Thread-safe. */
public final class PortCertificates {

  private static final Map<Object, List<Supplier<Optional<Duration>>>> BY_NODE =
      new WeakHashMap<>();

  private PortCertificates() {}

  /**
   * Notes that a port serves a node.
   *
   * @param validity returns the time until the certificate expires, and must not block
   */
  public static synchronized void add(Object node, Supplier<Optional<Duration>> validity) {
    BY_NODE.computeIfAbsent(node, it -> new ArrayList<>()).add(validity);
  }

  /** Forgets a port that has been closed. */
  public static synchronized void remove(Supplier<Optional<Duration>> validity) {
    BY_NODE.values().forEach(it -> it.remove(validity));
  }

  /** Returns the time until the first certificate of a node's ports expires; empty without TLS. */
  public static synchronized Optional<Duration> validity(Object node) {
    return BY_NODE.getOrDefault(node, List.of()).stream()
        .flatMap(it -> it.get().stream())
        .min(Comparator.naturalOrder());
  }
}

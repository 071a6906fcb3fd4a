package io.github.multipaxos.transport.netty.shared;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.mesh.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * One listening socket, one certificate and a fixed number of threads for the transports of all
 * groups of a host. Thread-safe.
 *
 * <p>A transport takes nothing before it starts. Its {@code start} throws an {@link
 * IllegalStateException} if its group runs already, in any letter case, or if the port is closed.
 */
public interface SharedPort extends AutoCloseable {

  /** The id of a replica is its generation times this number, plus the id of its host. */
  int HOST_IDS = 10_000;

  /** The most bytes of a question, and of an answer. */
  int MAX_INQUIRY_BYTES = 4 << 20;

  /**
   * Loads the certificate and starts listening.
   *
   * @param cluster the name of the cluster of hosts, as certificates have it
   * @param self the id and address of this host
   * @throws IOException if the certificate or the address cannot be used
   */
  static SharedPort open(ClusterId cluster, Member self, NettyOptions options) throws IOException {
    return open(cluster, self, List.of(self), options, false);
  }

  /**
   * Like {@link #open(ClusterId, Member, NettyOptions)}, also for a host of a fleet.
   *
   * @param hosts those that the settings name, which must be able to reach this one
   * @param isFleet whether all addresses come from one template. A certificate may then name hosts
   *     by a wildcard, because it must serve hosts that do not exist yet
   */
  static SharedPort open(
      ClusterId cluster, Member self, List<Member> hosts, NettyOptions options, boolean isFleet)
      throws IOException {
    return new HostPort(cluster, self, hosts, options, isFleet);
  }

  /** Returns a transport for the main group: it has a loop of its own, and sends no preface. */
  Transport main();

  /**
   * Returns a transport for another group. Its {@link Transport#eventLoop} is one of the shared
   * loops, which goes on after the transport is closed.
   *
   * @param name 1 to 64 letters, digits, dots, dashes or underscores
   * @param options the listen address, TLS and spinning are those of the port, whatever these say
   */
  Transport group(String name, NettyOptions options);

  /**
   * Asks another host a question. Never blocks or throws.
   *
   * @param host its id is that of the host, not of a replica
   * @return completes on any thread. Fails within about three seconds with an {@link IOException}
   *     whose message is a short reason for an operator, and stays the same while its cause does
   */
  CompletableFuture<byte[]> ask(Member host, byte[] question);

  /**
   * Starts answering questions. Until then, they get no answer.
   *
   * @param answerer gets the authenticated id of the asking host, and must not block. A failed
   *     future closes the connection
   */
  void answerWith(BiFunction<Integer, byte[], CompletableFuture<byte[]>> answerer);

  /**
   * Says where hosts are, for all their replicas in all groups.
   *
   * @param addressOfHost returns {@code HOST:PORT} for the id of a host: from the member list, or
   *     from the template of a fleet. Is called by the loops, and must not block
   */
  void locateWith(IntFunction<Optional<String>> addressOfHost);

  /**
   * Says when peers may call the main group in vain without a mistake, such as while it reads its
   * log. At other times, the port warns if such calls go on.
   *
   * @param condition is called by a loop, and must not block
   */
  void expectMainWhile(BooleanSupplier condition);

  /** Returns the time until the certificate of the host expires; empty without TLS. */
  Optional<Duration> certificateValidity();

  /** Closes the transports that are still open and the socket, and ends all threads. */
  @Override
  void close();
}

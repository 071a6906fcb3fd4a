package io.github.multipaxos.transport.netty;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds free ports on 127.0.0.1, for tests and examples that run a cluster on one machine.
 * Thread-safe.
 *
 * <p>The ports of all members must be known before the first node starts. Binding port 0 and
 * closing the socket is not reliable for that: the operating system may give the same port to
 * another socket before the node listens, or while the node restarts. This class uses the ports
 * 10000 to 32767, which lie below the default ephemeral range of Linux, macOS and Windows. It
 * returns a port for a second time only after it has tried all others. The ports are not reserved:
 * another process can still bind one explicitly.
 *
 * <p>Test JVMs that run side by side could be given the same port. To prevent that, give each its
 * number in the system property {@code multipaxos.loopback.fork}; with Maven, that is {@code
 * +${surefire.forkNumber}}, whose sign keeps Maven from replacing it by nothing. Any 16 consecutive
 * numbers have separate ports.
 */
public final class Loopback {

  private static final String HOST = "127.0.0.1";
  private static final @Nullable Integer FORK = Integer.getInteger("multipaxos.loopback.fork");
  private static final int RANGES = FORK == null ? 1 : 16;
  private static final int PORTS = (32_768 - 10_000) / RANGES;
  private static final int FIRST_PORT =
      10_000 + (FORK == null ? 0 : Math.floorMod(FORK, RANGES) * PORTS);

  /** Starts at random, so that concurrent builds are unlikely to try the same ports. */
  private static final AtomicLong NEXT = new AtomicLong(ThreadLocalRandom.current().nextInt(PORTS));

  private Loopback() {}

  /**
   * Returns members with the ids 1 to {@code size}, each with a {@linkplain #freePort free port}.
   * Call it once for a cluster, and give the result or its {@code toString()} to every member.
   *
   * @throws IllegalArgumentException if {@link Members} does not allow that many or that few
   *     members
   * @throws UncheckedIOException if no port can be bound
   */
  public static Members members(int size) {
    return Members.of(
        IntStream.rangeClosed(1, size)
            .mapToObj(id -> new Member(NodeId.of(id), HOST, freePort()))
            .toList());
  }

  /**
   * Returns a value for the setting {@code fleet.address}, which gives the first hosts {@linkplain
   * #freePort free ports}.
   *
   * @throws IllegalArgumentException unless the size is 1 to 10
   * @throws UncheckedIOException if no port can be bound
   */
  public static String fleetAddress(int size) {
    if (size < 1 || size > 10) {
      throw new IllegalArgumentException("the size must be 1 to 10, was " + size);
    }
    while (true) {
      int first = freePort();
      if (first % 10 == 0 && IntStream.range(1, size).allMatch(it -> freePort() == first + it)) {
        return HOST + ":" + first / 10 + "{}";
      }
    }
  }

  /**
   * Returns a TCP port that is not in use at the time of the call.
   *
   * @throws UncheckedIOException if no port can be bound
   */
  public static int freePort() {
    for (int attempt = 1; ; attempt++) {
      int port = FIRST_PORT + Math.floorMod(NEXT.getAndIncrement(), PORTS);
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName(HOST))) {
        return socket.getLocalPort();
      } catch (IOException e) {
        if (!(e instanceof BindException) || attempt == PORTS) {
          throw new UncheckedIOException(
              "cannot find a free port on " + HOST + ": " + e.getMessage(), e);
        }
      }
    }
  }
}

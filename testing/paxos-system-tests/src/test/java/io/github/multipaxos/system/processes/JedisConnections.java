package io.github.multipaxos.system.processes;

import io.github.multipaxos.testkit.process.Wait;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.exceptions.JedisDataException;

/** Opens client connections to a node. */
final class JedisConnections {

  /** Longer than the request timeout of the server (5 s), so that clients receive its error. */
  static final int SOCKET_TIMEOUT_MILLIS = 9_000;

  private JedisConnections() {}

  /**
   * Executes idempotent commands, and repeats them if they fail, for example during an election.
   */
  static <T> T retrying(KvProcess node, Function<Jedis, T> commands) {
    AtomicReference<T> result = new AtomicReference<>();
    Wait.await("an answer of node " + node.id())
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsMatching(JedisConnections::isTransient)
        .until(
            () -> {
              try (Jedis jedis = open(node)) {
                result.set(commands.apply(jedis));
                return true;
              }
            });
    return result.get();
  }

  /** Returns whether the manual lets a client repeat an idempotent command after this error. */
  static boolean isTransient(Throwable error) {
    return error instanceof JedisDataException
        ? error.getMessage().matches("(REJECTED|OVERLOADED|UNKNOWN).*")
        : error.getCause() instanceof SocketTimeoutException;
  }

  static Jedis open(KvProcess node) {
    return new Jedis(
        new HostAndPort("127.0.0.1", node.port()),
        DefaultJedisClientConfig.builder()
            .protocol(RedisProtocol.RESP3)
            .socketTimeoutMillis(SOCKET_TIMEOUT_MILLIS)
            .connectionTimeoutMillis(SOCKET_TIMEOUT_MILLIS)
            .build());
  }
}

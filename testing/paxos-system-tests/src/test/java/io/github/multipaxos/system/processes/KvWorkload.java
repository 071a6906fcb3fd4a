package io.github.multipaxos.system.processes;

import io.github.multipaxos.testkit.check.History;
import io.github.multipaxos.testkit.check.KeyValue;
import io.github.multipaxos.testkit.check.KeyValue.Input;
import io.github.multipaxos.testkit.check.KeyValue.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Runs clients that continuously send random operations. Each client uses a random node and
 * switches to another one after an error. Records all operations and their results in a history.
 */
final class KvWorkload implements AutoCloseable {

  private static final int KEYS_AT_A_TIME = 5;
  private static final long KEY_LIFE_NANOS = 2_000_000_000L;

  private final List<KvProcess> nodes;
  private final History<Input, Output> history = new History<>();
  private final List<Thread> clients = new ArrayList<>();
  private final AtomicInteger values = new AtomicInteger();
  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicLong unknown = new AtomicLong();
  private final AtomicLong rejected = new AtomicLong();
  private final AtomicLong longestGapNanos = new AtomicLong();
  private final AtomicLong lastWriteNanos = new AtomicLong(System.nanoTime());
  private final long startNanos = System.nanoTime();
  private volatile boolean stopped;

  private KvWorkload(List<KvProcess> nodes) {
    this.nodes = nodes;
  }

  /** Starts the given number of clients. */
  static KvWorkload start(KvCluster cluster, int clients) {
    KvWorkload workload = new KvWorkload(cluster.nodes());
    for (int i = 0; i < clients; i++) {
      int process = i;
      Thread client = new Thread(() -> workload.run(process), "workload-" + i);
      client.setDaemon(true);
      workload.clients.add(client);
    }
    workload.clients.forEach(Thread::start);
    return workload;
  }

  private void run(int process) {
    Random random = new Random(process);
    while (!stopped) {
      List<KvProcess> members = List.copyOf(nodes); // they may change at any time
      KvProcess node = members.get(random.nextInt(members.size()));
      try (Jedis jedis = JedisConnections.open(node)) {
        jedis.connect();
        while (!stopped && ask(jedis, process, random)) {
          LockSupport.parkNanos(
              500_000); // limits the history to check and leaves CPU time for the servers
        }
      } catch (JedisException e) {
        LockSupport.parkNanos(20_000_000); // the node is down
      }
    }
  }

  /** Executes one random operation. Returns false if the client should switch to another node. */
  private boolean ask(Jedis jedis, int process, Random random) {
    Input input = randomInput(random);
    var invocation = history.invoke(process, input);
    try {
      invocation.ok(JedisCommands.answer(jedis, input));
      acknowledged.incrementAndGet();
      if (!(input instanceof KeyValue.Read)) {
        noteWrite();
      }
      return true;
    } catch (JedisConnectionException e) {
      unknown.incrementAndGet();
      invocation.info();
      return false;
    } catch (JedisDataException e) {
      boolean isCertain =
          e.getMessage().startsWith("REJECTED") || e.getMessage().startsWith("OVERLOADED");
      if (isCertain) {
        rejected.incrementAndGet();
        invocation.fail();
      } else if (e.getMessage().startsWith("UNKNOWN")) {
        unknown.incrementAndGet();
        invocation.info();
      } else {
        throw new IllegalStateException("unexpected error reply to " + input, e);
      }
      return false;
    }
  }

  private void noteWrite() {
    long now = System.nanoTime();
    long gap = now - lastWriteNanos.getAndSet(now);
    longestGapNanos.accumulateAndGet(gap, Math::max);
  }

  /**
   * Returns a random operation. Each key is used for a short time only, so that its history is
   * short enough to check.
   */
  private Input randomInput(Random random) {
    long epoch = (System.nanoTime() - startNanos) / KEY_LIFE_NANOS;
    int number = random.nextInt(KEYS_AT_A_TIME);
    String key = "k" + epoch + "-" + number;
    String value = Integer.toString(values.incrementAndGet());
    if (number == 0) {
      return random.nextInt(3) == 0
          ? new KeyValue.Read(key)
          : new KeyValue.Increment(key, 1 + random.nextInt(9));
    }
    return switch (random.nextInt(6)) {
      case 0, 1 -> new KeyValue.Read(key);
      case 2, 3 -> new KeyValue.Write(key, value);
      case 4 ->
          new KeyValue.CompareAndSet(
              key, Optional.of(Integer.toString(Math.max(1, values.get() - 3))), value);
      default -> random.nextInt(4) == 0 ? new KeyValue.Delete(key) : new KeyValue.Append(key, "+");
    };
  }

  /** Stops the clients after their pending operations. */
  void stop() {
    stopped = true;
    for (Thread client : clients) {
      try {
        client.join(3L * JedisConnections.SOCKET_TIMEOUT_MILLIS);
        if (client.isAlive()) {
          throw new AssertionError(client.getName() + " did not stop: a server has not replied");
        }
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /** Reads all keys of the history from a node and adds the reads to the history. */
  void readAll(KvProcess node) {
    List<String> keys =
        history.operations().stream().map(op -> op.input().key()).distinct().toList();
    for (String key : keys) {
      Input read = new KeyValue.Read(key);
      var invocation = history.invoke(Integer.MAX_VALUE, read);
      invocation.ok(JedisConnections.retrying(node, jedis -> JedisCommands.answer(jedis, read)));
    }
  }

  History<Input, Output> history() {
    return history;
  }

  long acknowledged() {
    return acknowledged.get();
  }

  long longestGapMillis() {
    return longestGapNanos.get() / 1_000_000;
  }

  @Override
  public String toString() {
    return acknowledged
        + " acknowledged, "
        + rejected
        + " rejected, "
        + unknown
        + " unknown, longest gap between acknowledged writes "
        + longestGapMillis()
        + " ms";
  }

  @Override
  public void close() {
    stopped = true;
  }
}

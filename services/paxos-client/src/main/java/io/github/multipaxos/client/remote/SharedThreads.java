package io.github.multipaxos.client.remote;

import io.github.multipaxos.client.wire.Loops;
import io.github.multipaxos.task.Daemons;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** The threads of all remote clients of this process, which end with the last. Thread-safe. */
final class SharedThreads {

  static final Lookup SYSTEM = InetAddress::getAllByName;

  private static @Nullable SharedThreads current;

  final Loops loops = new Loops("paxos-client-io", 0);
  final Turnstile handshakes = new Turnstile();
  private final ExecutorService resolvers =
      Executors.newCachedThreadPool(Daemons.named("paxos-client-resolver"));
  private final Map<Question, CompletableFuture<List<InetAddress>>> asked =
      new ConcurrentHashMap<>();
  private int users;

  /** Looks up one name. May block. */
  interface Lookup {
    InetAddress[] addressesOf(String host) throws UnknownHostException;
  }

  private record Question(Lookup lookup, String host) {}

  /** Starts the loops, whose threads inherit from the one that gives them their first task. */
  private SharedThreads() {
    loops.all().forEach(loop -> Loops.execute(loop, () -> {}));
  }

  static synchronized SharedThreads acquire() {
    if (current == null) {
      current = CompletableFuture.supplyAsync(SharedThreads::new, Daemons.POOL).join();
    }
    current.users++;
    return current;
  }

  static synchronized void release(SharedThreads threads) {
    if (--threads.users == 0) {
      current = null;
      threads.loops.shutDown();
      threads.resolvers.shutdownNow();
    }
  }

  /**
   * Resolves a name. Each name has a thread of its own, so that a slow one holds up no other, and
   * clients that ask at the same time share the answer.
   */
  CompletableFuture<List<InetAddress>> resolve(Lookup lookup, String host) {
    Question question = new Question(lookup, host);
    CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
    CompletableFuture<List<InetAddress>> earlier = asked.putIfAbsent(question, answer);
    if (earlier != null) {
      return earlier;
    }
    Executor executor =
        NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)
            ? Runnable::run
            : resolvers;
    executor.execute(
        () -> {
          try {
            List<InetAddress> found = List.of(lookup.addressesOf(host));
            asked.remove(question);
            answer.complete(found);
          } catch (UnknownHostException | RuntimeException e) {
            asked.remove(question);
            answer.completeExceptionally(e);
          }
        });
    return answer;
  }
}

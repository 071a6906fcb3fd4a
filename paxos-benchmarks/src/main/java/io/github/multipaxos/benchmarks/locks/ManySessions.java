package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.testkit.process.FailedRunException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Remote clients in this process, each with its own connection and a session that it only renews.
 */
final class ManySessions implements AutoCloseable {

  private static final int OPENING_AT_ONCE = 32;
  private static final long PAUSE_MILLIS = 200;

  private final List<PaxosClient<?, ?, ?>> clients = new ArrayList<>();
  private final List<ClientSession<?, ?>> sessions = new ArrayList<>();
  private final Set<ClientSession<?, ?>> jeopardized = ConcurrentHashMap.newKeySet();
  private volatile boolean hasAnyEnded;

  /** Opens sessions, whose clients spread over the ports. */
  void open(List<Integer> ports, int count, Duration ttl, Consumer<String> lines)
      throws InterruptedException, FailedRunException {
    Progress progress = Progress.of(count, "sessions opened", lines);
    Semaphore opening = new Semaphore(OPENING_AT_ONCE);
    for (int i = 0; i < count && !hasAnyEnded; i++) {
      opening.acquire();
      PaxosClient<?, ?, ?> client = PaxosLocks.connect(ports, ttl).client();
      clients.add(client);
      follow(client.session(), opening::release);
      progress.add(1);
    }
    opening.acquire(OPENING_AT_ONCE);
    requireNoneEnded();
  }

  private void follow(ClientSession<?, ?> session, Runnable onOpened) {
    sessions.add(session);
    AtomicBoolean isOpening = new AtomicBoolean(true);
    session.onStatus(
        status -> {
          if (status != SessionStatus.OPENING && isOpening.getAndSet(false)) {
            onOpened.run();
          }
          if (status == SessionStatus.JEOPARDY) {
            jeopardized.add(session);
          } else if (status == SessionStatus.ENDED) {
            hasAnyEnded = true;
          }
        });
  }

  /** Fails if a session has ended, since the servers then have less to do than was asked. */
  void requireNoneEnded() throws FailedRunException {
    Optional<RuntimeException> end = sessions.stream().flatMap(it -> it.end().stream()).findFirst();
    if (end.isPresent()) {
      throw new FailedRunException(
          count(SessionStatus.ENDED)
              + " of "
              + sessions.size()
              + " sessions ended without a fault; run nothing else, check ulimit -n, or use fewer --sessions: "
              + end.get().getMessage());
    }
  }

  /** Returns how many have ended. Waits for those in jeopardy, at most for their grace period. */
  long awaitEnded() throws InterruptedException {
    while (count(SessionStatus.JEOPARDY) > 0) {
      Thread.sleep(PAUSE_MILLIS);
    }
    return count(SessionStatus.ENDED);
  }

  /** Returns how many have ever been in jeopardy. */
  int jeopardized() {
    return jeopardized.size();
  }

  private long count(SessionStatus status) {
    return sessions.stream().filter(session -> session.status() == status).count();
  }

  @Override
  public void close() {
    CompletableFuture.allOf(
            clients.stream().map(PaxosClient::closeAsync).toArray(CompletableFuture<?>[]::new))
        .join();
  }
}

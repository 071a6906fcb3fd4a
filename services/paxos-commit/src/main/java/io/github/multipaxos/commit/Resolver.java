package io.github.multipaxos.commit;

import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.retry.Failures;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/**
 * Stands for election for one resource, and has it scanned. The election only saves work: a {@link
 * Recovery} is safe whoever else runs one. A candidate that cannot scan resigns, and the others
 * scan now and then too, so that none can hold up the rest.
 */
final class Resolver {

  static final String LOCKS = "xa/resolver/";

  private static final int MAX_HANGING = 4;
  private static final Duration IDLE = Duration.ofMinutes(1);
  private static final Duration WITHDRAW = Duration.ofSeconds(1);
  private static final Duration FOREVER = Duration.ofDays(365);

  private final Coordination coordination;
  private final Resource resource;
  private final Resource ofTransactions;
  private final Threads threads;
  private final Pace pace;
  private final Recovery recovery;
  private final Report health;
  private final Heartbeat heartbeat;
  private final AtomicInteger running = new AtomicInteger();
  private @Nullable CompletableFuture<Optional<Permit>> candidacy;
  private @Nullable Report report;
  private String identity = "";
  private long standbyNanos;
  private long failingSinceMillis;

  /**
   * The resolver has a pool of its own, so that it keeps its connection when the server is full.
   */
  Resolver(
      Coordination coordination,
      Resource resource,
      Resource ofTransactions,
      Threads threads,
      Pace pace) {
    this.ofTransactions = ofTransactions;
    this.coordination = coordination;
    this.resource = resource;
    this.threads = threads;
    this.pace = pace;
    this.recovery = new Recovery(coordination, ofTransactions, threads, pace);
    this.heartbeat = new Heartbeat(coordination, resource.name());
    this.health = new Report(coordination, resource.name());
  }

  /** One thread calls it. */
  void tick() {
    if (!isDue() || running.get() >= MAX_HANGING) {
      return;
    }
    running.incrementAndGet();
    Attempt attempt = new Attempt();
    threads.execute(attempt);
    threads.awaitUnlessStopped(attempt.result, Threads.after(pace.hang()));
    if (threads.isStopped()) {
      return;
    }
    if (attempt.result.completeExceptionally(new SQLException("the scan did not end in time"))) {
      threads.execute(attempt::abort);
    }
    try {
      onScanned(attempt.result.join());
    } catch (CompletionException e) {
      onFailure(e.getCause() instanceof Exception cause ? cause : e);
    }
  }

  private record Scanned(String identity, String database, List<Sighting> left) {}

  private final class Attempt implements Runnable {
    private final CompletableFuture<Scanned> result = new CompletableFuture<>();
    private @Nullable Link link;

    @Override
    public void run() {
      try {
        resource.closeIdle(IDLE);
        ofTransactions.closeIdle(IDLE);
        Link taken = resource.takeForScan();
        use(taken);
        boolean isSound = false;
        Scanned scanned;
        try {
          Recovery.Result pass = recovery.run(taken);
          isSound = pass.isLinkSound();
          scanned = new Scanned(taken.identity(), taken.database(), pass.left());
        } finally {
          use(null);
          taken.release(isSound);
        }
        result.complete(scanned);
      } catch (SQLException | XAException e) {
        resource.closeIdle(Duration.ZERO);
        ofTransactions.closeIdle(Duration.ZERO);
        result.completeExceptionally(e);
      } catch (RuntimeException | Error e) {
        result.completeExceptionally(e);
      } finally {
        running.decrementAndGet();
      }
    }

    private synchronized void use(@Nullable Link link) {
      this.link = link;
    }

    private synchronized void abort() {
      if (link != null) {
        link.abort();
      }
    }
  }

  private synchronized boolean isDue() {
    if (candidacy != null && candidacy.isDone() && !isElected()) {
      resign();
    }
    return candidacy == null || isElected() || Threads.hasPassed(standbyNanos);
  }

  private boolean isElected() {
    return candidacy != null
        && candidacy.isDone()
        && !candidacy.isCompletedExceptionally()
        && candidacy.join().filter(Permit::isValid).isPresent();
  }

  private synchronized void onScanned(Scanned scanned) {
    if (failingSinceMillis != 0) {
      Threads.LOG.info("the resolver works again resource={}", resource.name());
      failingSinceMillis = 0;
    }
    health.publish(List.of());
    if (!threads.isStopped()) {
      heartbeat.onScanned(scanned.database(), scanned.left().isEmpty());
    }
    standbyNanos = Threads.after(pace.standby());
    if (!scanned.identity().equals(identity)) {
      resign();
      identity = scanned.identity();
    }
    // With the identity, so that a name which points to the wrong database has its own election.
    String name = resource.name() + "/" + identity;
    if (candidacy == null && !threads.isStopped()) {
      candidacy = coordination.lock(LOCKS + name).acquire(FOREVER);
      report = new Report(coordination, name);
    } else if (report != null && isElected()) {
      report.publish(scanned.left());
    }
  }

  private synchronized void onFailure(Exception failure) {
    resign();
    if (failingSinceMillis == 0) {
      failingSinceMillis = System.currentTimeMillis();
      Threads.LOG.warn(
          "the resolver cannot work, and keeps trying resource={} cause={}",
          resource.name(),
          XaErrors.describe(failure));
    }
    if (!Failures.isOfTheCluster(failure)) {
      heartbeat.onFailure();
      health.publish(
          List.of(
              new Sighting(Sighting.Kind.UNREACHABLE, "-", resource.name(), failingSinceMillis)));
    }
  }

  /** Follows {@link Threads#stop}. */
  synchronized void close() {
    resign();
    CompletableFuture<?> withdrawal = heartbeat.stop();
    threads.execute(() -> Threads.await(withdrawal, Threads.after(WITHDRAW)));
  }

  private synchronized void resign() {
    if (candidacy != null) {
      candidacy.cancel(false);
      var _ = candidacy.thenAccept(it -> it.ifPresent(Permit::close));
      candidacy = null;
    }
  }
}

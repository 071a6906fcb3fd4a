package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.Codec;
import io.github.multipaxos.benchmarks.lockservice.LockClient;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.DistributedLock;
import io.github.multipaxos.coordination.FencedLock;
import io.github.multipaxos.coordination.Permit;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client of {@link PaxosLocks}. */
final class PaxosLockClient implements LockClient {

  /** How long any wait for the cluster may take before the measurement fails. */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Coordination coordination;
  private final Config<String> config;

  PaxosLockClient(Coordination coordination) {
    this.coordination = coordination;
    this.config = coordination.config(Codec.strings());
  }

  @Override
  public Mutex mutex(String name, String variant) {
    DistributedLock lock = coordination.lock(name);
    return variant.equals(PaxosLocks.PERMIT) ? permits(lock) : fenced(lock.asLock());
  }

  static Permit acquire(DistributedLock lock)
      throws InterruptedException, ExecutionException, TimeoutException {
    return lock.acquire(TIMEOUT)
        .get()
        .orElseThrow(() -> new TimeoutException("no lock within " + TIMEOUT.toSeconds() + " s"));
  }

  private static Mutex permits(DistributedLock lock) {
    return new Mutex() {
      private @Nullable Permit permit;

      @Override
      public long lock() throws Exception {
        permit = acquire(lock);
        return permit.token();
      }

      @Override
      public void unlock() {
        Objects.requireNonNull(permit).close();
      }
    };
  }

  private static Mutex fenced(FencedLock lock) {
    return new Mutex() {
      @Override
      public long lock() {
        lock.lock();
        return lock.token();
      }

      @Override
      public void unlock() {
        lock.unlock();
      }
    };
  }

  @Override
  public void put(String key, String value) throws InterruptedException, ExecutionException {
    config.put(key, value).get();
  }

  @Override
  public void watch(String key, Consumer<String> listener) {
    config.watch(key, (changed, value) -> value.ifPresent(it -> listener.accept(it.value())));
  }

  @Override
  public void close() {
    coordination.close();
  }
}

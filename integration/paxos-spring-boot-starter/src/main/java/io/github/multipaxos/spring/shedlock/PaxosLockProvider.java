package io.github.multipaxos.spring.shedlock;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Versioned;
import io.github.multipaxos.retry.Failures;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * Locks for ShedLock, as entries of the configuration that expire by the replicated clock. They do
 * not end with the session: the lock of a dead process lasts for {@code lockAtMostFor}, as ShedLock
 * specifies. An unlock after that time leaves the successor's lock alone. Thread-safe.
 *
 * <p>If the cluster does not answer, the methods throw a {@link LockException}, and ShedLock skips
 * the task. Should such a call have left an entry behind, the next {@link #lock} of this provider
 * takes it over; other providers wait until it expires. An extension throws only when the lock's
 * time is over or its thread is interrupted.
 *
 * <p>A task that runs longer than {@code lockAtMostFor} can overlap the next run, and ShedLock has
 * no fencing token. If several applications share a cluster, declare this bean yourself, with a
 * different prefix in each application.
 */
public final class PaxosLockProvider implements ExtensibleLockProvider {

  private static final Duration MIN_TTL = Duration.ofMillis(1);
  private static final Duration RETRY = Duration.ofMillis(100);

  /** A shorter lock may run out during any ordinary answer, and would then never be granted. */
  private static final Duration BRIEF = Duration.ofSeconds(1);

  private static final Set<String> PASSING =
      Set.of(
          ErrorCodes.DEADLINE,
          ErrorCodes.NO_QUORUM,
          ErrorCodes.NO_SESSION,
          ErrorCodes.OVERLOADED,
          ErrorCodes.STORAGE);

  private final Config<String> entries;
  private final String prefix;

  /** Begins the value of each entry of this provider, and of no other. */
  private final String id = ProcessHandle.current().pid() + "/" + UUID.randomUUID() + "/";

  private final AtomicLong attempts = new AtomicLong();

  /** Until when each value of this provider stands for a lock. Any other one was left behind. */
  private final Map<String, Claim> claims = new ConcurrentHashMap<>();

  private record Claim(long sinceNanos, Duration length) {
    Claim(Duration length) {
      this(System.nanoTime(), length);
    }

    boolean isOver() {
      return Duration.ofNanos(System.nanoTime() - sinceNanos).compareTo(length) > 0;
    }
  }

  /** Creates a provider whose keys begin with {@code shedlock/}. */
  public PaxosLockProvider(Coordination coordination) {
    this(coordination, "shedlock/");
  }

  /**
   * Creates a provider.
   *
   * @param prefix begins the key of each lock; give each application that shares a cluster its own
   */
  public PaxosLockProvider(Coordination coordination, String prefix) {
    this.entries = coordination.config(Codec.strings());
    this.prefix = Objects.requireNonNull(prefix, "prefix");
  }

  @Override
  public Optional<SimpleLock> lock(LockConfiguration configuration) {
    String key = prefix + configuration.getName();
    String value = id + attempts.incrementAndGet();
    Duration ttl = configuration.getLockAtMostFor();
    claims.values().removeIf(Claim::isOver);
    Claim claim = new Claim(ttl);
    claims.put(value, claim);
    OptionalLong version = OptionalLong.empty();
    try {
      version = write(key, 0, value, ttl);
      if (version.isEmpty()) {
        Optional<Versioned<String>> left = read(key).filter(it -> isLeftBehind(it.value()));
        if (left.isPresent()) {
          version = write(key, left.get().version(), value, ttl);
        }
      }
      if (version.isPresent() && claim.isOver()) {
        // The answer took so long that the entry may have expired, and another may hold the lock.
        long late = version.getAsLong();
        version = OptionalLong.empty();
        Claim again = new Claim(ttl);
        claims.put(value, again);
        OptionalLong renewed = write(key, late, value, ttl);
        renewed = renewed.isPresent() ? renewed : write(key, 0, value, ttl);
        if (!again.isOver() || ttl.compareTo(BRIEF) < 0) {
          version = renewed;
        }
      }
    } finally {
      if (version.isEmpty()) {
        claims.remove(value);
      }
    }
    return version.isEmpty()
        ? Optional.empty()
        : Optional.of(new Held(configuration, key, value, version.getAsLong()));
  }

  private boolean isLeftBehind(String value) {
    return value.startsWith(id) && !claims.containsKey(value);
  }

  /** Compares and sets. After an unknown outcome, a read may still show that it has worked. */
  private OptionalLong write(String key, long version, String value, Duration ttl) {
    Config<String> expiring = entries.expiringAfter(ttl.compareTo(MIN_TTL) < 0 ? MIN_TTL : ttl);
    try {
      return join(key, expiring.compareAndSet(key, version, value));
    } catch (LockException e) {
      if (!(e.getCause() instanceof OutcomeUnknownException)) {
        throw e;
      }
      return read(key)
          .filter(it -> it.value().equals(value) && it.version() != version)
          .map(it -> OptionalLong.of(it.version()))
          .orElseThrow(() -> e);
    }
  }

  private Optional<Versioned<String>> read(String key) {
    return join(key, entries.get(key));
  }

  /** Waits in spite of an interrupt, so that a cancelled task unlocks. The client has a timeout. */
  private static <T> T join(String key, CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new LockException("cannot use the lock '" + key + "': " + cause.getMessage(), cause);
    }
  }

  private final class Held extends AbstractSimpleLock {
    private final String key;
    private final String value;
    private final long version;
    private final long grantedNanos = System.nanoTime();

    Held(LockConfiguration configuration, String key, String value, long version) {
      super(configuration);
      this.key = key;
      this.value = value;
      this.version = version;
    }

    @Override
    protected void doUnlock() {
      // From the grant and not from the request, which a failover may have held up.
      Duration rest =
          lockConfiguration.getLockAtLeastFor().minusNanos(System.nanoTime() - grantedNanos);
      if (rest.compareTo(Duration.ZERO) > 0) {
        expireAfter(rest);
        return;
      }
      claims.remove(value);
      if (!join(key, entries.compareAndDelete(key, version))) {
        laterVersion().ifPresent(later -> join(key, entries.compareAndDelete(key, later)));
      }
    }

    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration next) {
      OptionalLong written = insistOn(next.getLockAtMostFor());
      return written.isEmpty()
          ? Optional.empty()
          : Optional.of(new Held(next, key, value, written.getAsLong()));
    }

    /** After one exception, a KeepAliveLockProvider never extends again, while its task runs on. */
    private OptionalLong insistOn(Duration ttl) {
      Claim held = new Claim(grantedNanos, lockConfiguration.getLockAtMostFor());
      while (true) {
        try {
          return expireAfter(ttl);
        } catch (LockException e) {
          boolean mayPass =
              e.getCause() instanceof OutcomeUnknownException
                  || (e.getCause() instanceof RejectedException rejected
                      && PASSING.contains(Failures.groupOf(rejected)));
          if (!mayPass || held.isOver() || Thread.currentThread().isInterrupted()) {
            throw e;
          }
          LockSupport.parkNanos(RETRY.toNanos());
        }
      }
    }

    private OptionalLong expireAfter(Duration ttl) {
      claims.put(value, new Claim(ttl));
      OptionalLong written = write(key, version, value, ttl);
      return written.isPresent()
          ? written
          : laterVersion().map(later -> write(key, later, value, ttl)).orElse(written);
    }

    /** The entry has another version if an extension that seemed to fail has taken effect. */
    private Optional<Long> laterVersion() {
      return read(key).filter(it -> it.value().equals(value)).map(Versioned::version);
    }
  }
}

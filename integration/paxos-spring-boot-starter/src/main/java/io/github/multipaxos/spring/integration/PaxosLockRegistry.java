package io.github.multipaxos.spring.integration;

import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.FencedLock;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * A {@link LockRegistry} of fair locks that are reentrant for each thread, and end with the session
 * of a dead process. It keeps nothing for a lock that is free. Thread-safe.
 *
 * <p>The locks behave like a {@link FencedLock}, except that locking again throws an {@link
 * IllegalMonitorStateException} as soon as the session is in jeopardy. A {@code
 * LockRegistryLeaderInitiator} therefore steps down at its next heartbeat. With Spring Integration
 * 7, declare the registry as {@code LockRegistry<?>}.
 */
public final class PaxosLockRegistry implements LockRegistry {

  private final Coordination coordination;
  private final String prefix;

  /** Creates a registry whose names begin with {@code integration/}. */
  public PaxosLockRegistry(Coordination coordination) {
    this(coordination, "integration/");
  }

  /**
   * Creates a registry.
   *
   * @param prefix begins the name of each lock; give each application that shares a cluster its own
   */
  public PaxosLockRegistry(Coordination coordination, String prefix) {
    this.coordination = Objects.requireNonNull(coordination, "coordination");
    this.prefix = Objects.requireNonNull(prefix, "prefix");
  }

  /**
   * Returns the lock of a key.
   *
   * @param key a string, a UUID, a number or an enum constant
   * @throws IllegalArgumentException for another key, whose text may differ between processes
   */
  @Override
  public Lock obtain(Object key) {
    String name = nameOf(key);
    return new ValidLock(name, coordination.lock(name).asLock());
  }

  /**
   * Returns the fencing token with which this thread holds the lock of a key.
   *
   * @throws IllegalMonitorStateException if this thread has not locked it
   */
  public long token(Object key) {
    return coordination.lock(nameOf(key)).asLock().token();
  }

  private String nameOf(Object key) {
    Objects.requireNonNull(key, "the key of a lock is null");
    if (key instanceof Enum<?> constant) {
      return prefix + constant.name();
    } else if (key instanceof CharSequence || key instanceof UUID || key instanceof Number) {
      return prefix + key;
    }
    throw new IllegalArgumentException(
        "a "
            + key.getClass().getName()
            + " cannot name a lock; pass a string that is the same in every process");
  }

  private record ValidLock(String name, FencedLock fenced) implements Lock {
    @Override
    public void lock() {
      fenced.lock();
      requireValid();
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
      fenced.lockInterruptibly();
      requireValid();
    }

    @Override
    public boolean tryLock() {
      return fenced.tryLock() && requireValid();
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
      return fenced.tryLock(time, unit) && requireValid();
    }

    /** Throws, because a leader initiator that is told "false" forgets to unlock. */
    private boolean requireValid() {
      if (!fenced.isHeldByCurrentThread()) {
        fenced.unlock();
        throw new IllegalMonitorStateException(
            "the lock '" + name + "' may be lost, because the cluster does not answer; unlock it");
      }
      return true;
    }

    @Override
    public void unlock() {
      fenced.unlock();
    }

    @Override
    public Condition newCondition() {
      return fenced.newCondition();
    }
  }
}

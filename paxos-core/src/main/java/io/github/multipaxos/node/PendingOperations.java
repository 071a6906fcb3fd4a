package io.github.multipaxos.node;

import io.github.multipaxos.PaxosException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the pending proposals or the pending reads, by operation number. The thread that removes an
 * operation completes it. Each operation is therefore completed once, even if several threads try.
 *
 * <p>An operation is stored in an array, at its number modulo the length of the array, without a
 * lock or an allocation. If an older operation still occupies the array element that a new
 * operation needs, the new operation is stored in an overflow map.
 *
 * @param <O> the type of the operations
 */
final class PendingOperations<O extends PendingOperation<?>> {

  /**
   * The size of the array; a power of two. An operation whose array index is occupied goes into the
   * overflow map.
   */
  private static final int TABLE_SIZE = 1 << 13;

  private final OperationLimiter limiter;
  private final AtomicLong lastNumber = new AtomicLong();
  private final AtomicReferenceArray<@Nullable O> table = new AtomicReferenceArray<>(TABLE_SIZE);
  private final Map<Long, O> overflow = new ConcurrentHashMap<>();
  private volatile @Nullable Supplier<PaxosException> failure;

  PendingOperations(OperationLimiter limiter) {
    this.limiter = limiter;
  }

  /**
   * Adds an operation that has passed {@link OperationLimiter} and returns its number, counted from
   * 1.
   */
  long add(O operation) {
    long number = lastNumber.incrementAndGet();
    operation.setNumber(number);
    if (!table.compareAndSet(indexOf(number), null, operation)) {
      overflow.put(number, operation);
    }
    Supplier<PaxosException> why = failure;
    if (why != null) { // failAll may have missed this operation
      fail(number, why);
    }
    return number;
  }

  private static int indexOf(long number) {
    return (int) number & TABLE_SIZE - 1;
  }

  /** Returns an operation without removing it, or null if it is completed already. */
  @Nullable O get(long number) {
    O operation = table.get(indexOf(number));
    return operation != null && operation.number() == number ? operation : overflow.get(number);
  }

  /** Removes and returns an operation, or returns null if it is completed already. */
  @Nullable O take(long number) {
    O operation = get(number);
    if (operation == null || !tryRemove(operation)) {
      return null;
    }
    limiter.release(operation.bytes());
    return operation;
  }

  /**
   * Removes an operation. If several threads race to remove it, returns true for exactly one of
   * them.
   */
  private boolean tryRemove(O operation) {
    long number = operation.number();
    return table.compareAndSet(indexOf(number), operation, null)
        || overflow.remove(number, operation);
  }

  /** Fails an operation unless it is completed already. */
  void fail(long number, Supplier<PaxosException> why) {
    O operation = take(number);
    if (operation != null) {
      operation.fail(why.get());
    }
  }

  /**
   * Fails every operation whose deadline passed more than {@code graceNanos} ago. An operation
   * becomes overdue only if the thread that should have completed it is blocked or slow.
   */
  void failOverdue(long nowNanos, long graceNanos, Supplier<PaxosException> why) {
    forEach(
        operation -> {
          if (operation.isOverdue(nowNanos, graceNanos)) {
            fail(operation.number(), why);
          }
        });
  }

  /** Fails the operations whose numbers satisfy {@code which}, and returns those numbers. */
  List<Long> failIf(LongPredicate which, Supplier<PaxosException> why) {
    List<Long> failed = new ArrayList<>();
    forEach(
        operation -> {
          if (which.test(operation.number())) {
            fail(operation.number(), why);
            failed.add(operation.number());
          }
        });
    return failed;
  }

  /** Fails all operations, including those that are added later. */
  void failAll(Supplier<PaxosException> why) {
    failure = why;
    forEach(operation -> fail(operation.number(), why));
  }

  boolean isEmpty() {
    for (int index = 0; index < TABLE_SIZE; index++) {
      if (table.get(index) != null) {
        return false;
      }
    }
    return overflow.isEmpty();
  }

  private void forEach(Consumer<O> visitor) {
    long used = Math.min(TABLE_SIZE, lastNumber.get() + 1);
    for (int index = 0; index < used; index++) {
      O operation = table.get(index);
      if (operation != null) {
        visitor.accept(operation);
      }
    }
    overflow.values().forEach(visitor);
  }
}

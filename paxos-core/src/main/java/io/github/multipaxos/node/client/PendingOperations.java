package io.github.multipaxos.node.client;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.retry.Failures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the pending proposals or the pending reads, by operation number. The thread that removes an
 * operation completes it. Each operation is therefore completed once, even if several threads try.
 *
 * <p>An operation is stored in a table, at its number modulo the length of the table, without a
 * lock or an allocation. If an older operation still occupies that place, a larger table is put in
 * front. Operations never move, so the smaller tables stay. What finds no place in the largest
 * table is stored in an overflow map.
 *
 * @param <O> the type of the operations
 */
public final class PendingOperations<O extends PendingOperation<?>> {

  // All three are powers of two.
  private static final int FIRST_LENGTH = 16;
  private static final int GROWTH = 8;
  private static final int MAX_LENGTH = 1 << 16;

  private final OperationLimiter limiter;
  private final AtomicLong lastNumber = new AtomicLong();
  private volatile Table<O> largest = new Table<>(new AtomicReferenceArray<>(FIRST_LENGTH), null);
  private final Map<Long, O> overflow = new ConcurrentHashMap<>();
  private volatile @Nullable Supplier<PaxosException> failure;

  private record Table<O>(AtomicReferenceArray<@Nullable O> places, @Nullable Table<O> smaller) {
    int indexOf(long number) {
      return (int) number & places.length() - 1;
    }
  }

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
    store(number, operation);
    Supplier<PaxosException> why = failure;
    if (why != null) { // failAll may have missed this operation
      fail(number, why);
    }
    return number;
  }

  private void store(long number, O operation) {
    Table<O> table = largest;
    while (!table.places.compareAndSet(table.indexOf(number), null, operation)) {
      if (table.places.length() >= MAX_LENGTH) {
        overflow.put(number, operation);
        return;
      }
      table = largerThan(table);
    }
  }

  private synchronized Table<O> largerThan(Table<O> full) {
    if (largest == full) {
      largest = new Table<>(new AtomicReferenceArray<>(full.places.length() * GROWTH), full);
    }
    return largest;
  }

  /** Returns the length of the largest table. */
  int capacity() {
    return largest.places.length();
  }

  /** Returns an operation without removing it, or null if it is completed already. */
  public @Nullable O get(long number) {
    for (Table<O> table = largest; table != null; table = table.smaller) {
      O operation = table.places.get(table.indexOf(number));
      if (operation != null && operation.number() == number) {
        return operation;
      }
    }
    return overflow.get(number);
  }

  /**
   * Removes and returns an operation that is to be answered, or returns null if it is completed
   * already. A disputed state gives no answer, so the operation fails here instead (rule BD8).
   */
  public @Nullable O take(long number) {
    O operation = remove(number);
    RejectedException disputed = limiter.disputed();
    if (operation == null || disputed == null || operation.isInternal()) {
      return operation;
    }
    operation.fail(operation instanceof ReadOperation ? disputed : unknownOutcome(disputed));
    return null;
  }

  private static PaxosException unknownOutcome(RejectedException disputed) {
    return new OutcomeUnknownException(
        Failures.exactCode(disputed, ErrorCodes.DEADLINE),
        "the command is in the log, but its effect is unknown, because " + disputed.getMessage());
  }

  private @Nullable O remove(long number) {
    O operation = get(number);
    if (operation == null || !tryRemove(operation)) {
      return null;
    }
    limiter.release(operation.bytes());
    return operation;
  }

  /** Removes an operation that is added again, and so keeps its share of the limits. */
  @Nullable O detach(long number) {
    O operation = get(number);
    return operation != null && tryRemove(operation) ? operation : null;
  }

  long lastNumber() {
    return lastNumber.get();
  }

  /**
   * Removes an operation. If several threads race to remove it, returns true for exactly one of
   * them.
   */
  private boolean tryRemove(O operation) {
    long number = operation.number();
    for (Table<O> table = largest; table != null; table = table.smaller) {
      if (table.places.compareAndSet(table.indexOf(number), operation, null)) {
        return true;
      }
    }
    return overflow.remove(number, operation);
  }

  /** Fails an operation unless it is completed already. */
  public void fail(long number, Supplier<PaxosException> why) {
    O operation = remove(number);
    if (operation != null) {
      operation.fail(why.get());
    }
  }

  /**
   * Fails every operation whose deadline passed more than {@code graceNanos} ago. An operation
   * becomes overdue only if the thread that should have completed it is blocked or slow.
   */
  void failOverdue(long nowNanos, long graceNanos, Supplier<PaxosException> why) {
    failWhere(operation -> operation.isOverdue(nowNanos, graceNanos), why);
  }

  /** Fails the operations whose numbers satisfy {@code which}, and returns those numbers. */
  public List<Long> failIf(LongPredicate which, Supplier<PaxosException> why) {
    return failWhere(operation -> which.test(operation.number()), why);
  }

  /** Fails all operations, including those that are added later. */
  void failAll(Supplier<PaxosException> why) {
    failure = why;
    failWhere(operation -> true, why);
  }

  /** Fails operations from the oldest on, wherever they are stored, and returns their numbers. */
  private List<Long> failWhere(Predicate<O> which, Supplier<PaxosException> why) {
    List<Long> numbers = numbersWhere(which);
    numbers.sort(null);
    numbers.forEach(number -> fail(number, why));
    return numbers;
  }

  boolean isEmpty() {
    return numbersWhere(operation -> true).isEmpty();
  }

  private List<Long> numbersWhere(Predicate<O> which) {
    List<Long> numbers = new ArrayList<>();
    for (Table<O> table = largest; table != null; table = table.smaller) {
      for (int index = 0; index < table.places.length(); index++) {
        O operation = table.places.get(index);
        if (operation != null && which.test(operation)) {
          numbers.add(operation.number());
        }
      }
    }
    for (O operation : overflow.values()) {
      if (which.test(operation)) {
        numbers.add(operation.number());
      }
    }
    return numbers;
  }
}

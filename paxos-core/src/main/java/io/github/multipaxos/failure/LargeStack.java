package io.github.multipaxos.failure;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a constructor or a converter that has overflowed the stack while a stored value was read
 * (rule BD2). Compiled code may have made that value on the stack of a second run, and now any
 * thread of a new process must be able to read it, also in a restore.
 */
public final class LargeStack extends Thread {

  /** The default of the setting {@code tables.stack}. */
  public static final long DEFAULT_CALL_BYTES = 16 << 20;

  /** Interpreted code needs several times the stack of compiled code. */
  private static final int FACTOR = 8;

  private static final AtomicLong CALL_BYTES = new AtomicLong(DEFAULT_CALL_BYTES);

  private static final ThreadLocal<Boolean> IS_ADMITTING = ThreadLocal.withInitial(() -> false);

  /** Code of the application that makes a value. */
  public interface Maker {
    Object make() throws Throwable;
  }

  private final Maker maker;
  private final int factor;
  private @Nullable Object value;
  private @Nullable Throwable thrown;

  private LargeStack(Maker maker, int factor) {
    super(null, null, "paxos-reading", Math.min(factor * CALL_BYTES.get(), 1 << 30));
    this.maker = maker;
    this.factor = factor;
  }

  /** Reports the setting {@code tables.stack} of a node. The largest in the process counts. */
  public static void expectCallsWith(long stackBytes) {
    CALL_BYTES.accumulateAndGet(stackBytes, Math::max);
  }

  /** Reads a request of a client without a repetition, so that every later reader has more room. */
  public static <T> T without(Supplier<T> reading) {
    IS_ADMITTING.set(true);
    try {
      return reading.get();
    } finally {
      IS_ADMITTING.set(false);
    }
  }

  /** Makes the value on a new thread, and throws what that throws. */
  public static Object repeat(Maker maker, StackOverflowError first) throws Throwable {
    if ((currentThread() instanceof LargeStack own && own.factor == FACTOR) || IS_ADMITTING.get()) {
      throw first;
    }
    return make(maker, FACTOR);
  }

  /** Makes a value likewise, with only the stack of a call's second run. */
  public static Object likeACall(Maker maker) throws Throwable {
    return make(maker, 1);
  }

  @SuppressWarnings("NullAway") // the caller checks what the application returns
  private static Object make(Maker maker, int factor) throws Throwable {
    LargeStack thread = new LargeStack(maker, factor);
    runToEnd(thread);
    if (thread.thrown != null) {
      throw thread.thrown;
    }
    return thread.value;
  }

  @Override
  public void run() {
    try {
      value = maker.make();
    } catch (Throwable e) {
      thrown = e;
    }
  }

  /** Starts a thread, and waits for its end in spite of interrupts, because it uses the state. */
  public static void runToEnd(Thread thread) {
    boolean isInterrupted = false;
    thread.setDaemon(true);
    thread.start();
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}

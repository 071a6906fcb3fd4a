package io.github.multipaxos.table.store;

import io.github.multipaxos.table.tree.TreeStore;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinTask;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Knows which thread may read or change the live state at present (rules TB4, ST7, ST13 and IX2).
 */
@SuppressWarnings("ReferenceEquality") // a thread is equal only to itself
final class Access implements TreeStore.Failures {

  private volatile boolean isGuarded;

  /** Not volatile: only the caller and the threads to which it hands work must see it. */
  private @Nullable Thread caller;

  private boolean isWriting;
  private boolean isFirstRun;
  private boolean needsSecondRun;
  private volatile BooleanSupplier isLossless = () -> true;
  private volatile @Nullable Finding strayRead;
  private volatile @Nullable StoreFailure failure;

  /** Gives the room that the heap leaves unused behind an array of a length (rule BD5). */
  volatile LongUnaryOperator padding = length -> 0;

  /** The thread that runs the function of an index. Only that thread must see it. */
  @Nullable Thread indexing;

  /** Records a failure, since the application may catch it, and returns it to be thrown. */
  @Override
  public StoreFailure fail(String problem, @Nullable Throwable cause) {
    StoreFailure first = Objects.requireNonNullElse(failure, new StoreFailure(problem, cause));
    failure = first;
    return first;
  }

  /** Other members could still read the version, so a call must not go on. */
  @Override
  public RuntimeException ended() {
    RuntimeException ended = new EndedVersionException();
    if (isWriter()) {
      throw fail(
          "a call has read a version of a table that has ended; keep no table in a field", ended);
    }
    return ended;
  }

  void checkIntact() {
    StoreFailure known = failure;
    if (known != null) {
      throw known;
    }
  }

  boolean isGuarded() {
    return isGuarded;
  }

  void setGuarded(boolean isGuarded) {
    this.isGuarded = isGuarded;
  }

  void followLevel(BooleanSupplier isLossless) {
    this.isLossless = isLossless;
  }

  /** Returns whether the present slot has the rules of level 15. */
  boolean isLossless() {
    return isLossless.getAsBoolean();
  }

  /** Returns whether a call that may write is running, and must behave as below level 15. */
  boolean isInEarlierCall() {
    return isInWritingCall() && !isLossless();
  }

  boolean isInWritingCall() {
    return isWriting && caller != null;
  }

  /** Returns whether this thread makes a call that may write. */
  boolean isWriter() {
    return isCaller() && isWriting;
  }

  void begin(boolean mayWrite) {
    checkIntact();
    isWriting = mayWrite;
    caller = Thread.currentThread();
  }

  void setFirstRun() {
    isFirstRun = true;
  }

  /**
   * A first run may be on the protocol thread, which must not wait for a large stack (rule BD2).
   */
  void requireSecondRun() {
    if (isFirstRun) {
      needsSecondRun = true;
      throw new StackOverflowError();
    }
  }

  boolean needsSecondRun() {
    return needsSecondRun;
  }

  void end() {
    caller = null;
    isFirstRun = false;
    needsSecondRun = false;
    checkIntact();
  }

  boolean isFree() {
    return !isGuarded && caller == null;
  }

  boolean isCaller() {
    return caller == Thread.currentThread();
  }

  /** Throws unless this thread may read a component, and returns whether it is the caller. */
  boolean checkRead(String place) {
    if (indexing == Thread.currentThread()) {
      throw new IllegalStateException(
          "the function of an index uses "
              + place
              + "; let it depend only on the value that it gets");
    } else if (isCaller()) {
      return true;
    } else if (isGuarded && caller == null) {
      throw new IllegalStateException(
          place
              + " is used outside the calls of its replica. Read it with Replica.read, which"
              + " returns a version that any thread may keep");
    }
    return false;
  }

  /** Returns whether this thread, which is not the caller, can be no part of a parallel stream. */
  boolean isStray() {
    return isGuarded && !ForkJoinTask.inForkJoinPool();
  }

  /**
   * With one or two cores, the JDK gives a future a thread of its own in place of one of the common
   * pool. A call must not fail on such members alone.
   */
  private static boolean standsInForPool() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .filter(it -> !it.equals(Thread.class.getName()))
                    .reduce("", (inner, outer) -> outer)
                    .startsWith(CompletableFuture.class.getName() + "$"));
  }

  /**
   * Refuses a stray thread the changes of the present call. Below level 15 it only warns, because a
   * logged call may have handed work to that thread.
   */
  void onStrayRead(String place) {
    String problem =
        "the thread '"
            + Thread.currentThread().getName()
            + "' reads "
            + place
            + " while a call on another thread has changed it, and may still be undone."
            + " Read the state with Replica.read. Inside a call, hand out work only with a parallel stream";
    if (standsInForPool()) {
      return;
    } else if (isLossless()) {
      throw new IllegalStateException(problem);
    } else if (strayRead == null) {
      strayRead =
          new Finding(
              "another thread", problem, new IllegalStateException("the state was read here"));
    }
  }

  /** Throws unless this thread may change a component, and returns whether it is the caller. */
  boolean checkWrite(String place) {
    boolean isCaller = checkRead(place);
    if (isCaller ? !isWriting : !isFree()) {
      throw new IllegalStateException(
          place
              + " can be changed only in apply(), in onSessionEnd() and in the handler of a"
              + " timer; propose a command");
    }
    return isCaller;
  }

  /** Returns the first read by a thread that was probably unrelated to the call, if any. */
  @Nullable Finding strayRead() {
    return strayRead;
  }
}

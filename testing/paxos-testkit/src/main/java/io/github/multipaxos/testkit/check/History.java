package io.github.multipaxos.testkit.check;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Records the operations of clients for a checker.
 *
 * <p>Thread-safe. A client calls {@link #invoke} immediately before it sends a request. It then
 * calls one method of the {@link Invocation} as soon as it knows the outcome, or knows that it will
 * never learn the outcome. An invocation without such a call has an unknown outcome.
 *
 * @param <I> the input of an operation
 * @param <O> the output of an operation
 */
public final class History<I, O> {

  private final long originNanos = System.nanoTime();
  private final List<Invocation> invocations = new ArrayList<>();

  /** Creates an empty history. */
  public History() {}

  /**
   * Records the invocation of an operation.
   *
   * @param process the client; used only in messages, not by the checker
   * @param input the input of the operation
   */
  public Invocation invoke(int process, I input) {
    Invocation invocation = new Invocation(process, input);
    synchronized (invocations) {
      invocations.add(invocation);
    }
    return invocation;
  }

  /** Returns all recorded operations, except those that certainly did not take effect. */
  public List<Operation<I, O>> operations() {
    List<Invocation> recorded;
    synchronized (invocations) {
      recorded = List.copyOf(invocations);
    }
    List<Operation<I, O>> operations = new ArrayList<>();
    for (Invocation invocation : recorded) {
      invocation.addTo(operations);
    }
    return operations;
  }

  private long nanos() {
    return System.nanoTime() - originNanos;
  }

  /** An operation in flight. The client calls exactly one of the methods. */
  public final class Invocation {

    private final int process;
    private final I input;
    private final long invokedNanos = nanos();
    private final AtomicReference<@Nullable CallResult<O>> outcome = new AtomicReference<>();

    private Invocation(int process, I input) {
      this.process = process;
      this.input = input;
    }

    /** Records that the operation took effect and returned {@code output}. */
    public void ok(O output) {
      complete(new Ok<>(output, nanos()));
    }

    /** Records that the operation certainly did not take effect and never will. */
    public void fail() {
      complete(new Fail<>());
    }

    /**
     * Records that the outcome is unknown: the operation may have taken effect, or may do so later.
     */
    public void info() {
      complete(new Info<>());
    }

    private void complete(CallResult<O> completed) {
      if (!outcome.compareAndSet(null, completed)) {
        throw new IllegalStateException(
            "process " + process + ": " + input + " is already completed, as " + outcome.get());
      }
    }

    private void addTo(List<Operation<I, O>> operations) {
      CallResult<O> completed = outcome.get();
      if (completed instanceof Ok<O> ok) {
        operations.add(
            new Operation<>(process, input, ok.output(), invokedNanos, ok.returnedNanos()));
      } else if (!(completed instanceof Fail)) {
        operations.add(Operation.unknown(process, input, invokedNanos));
      }
    }
  }

  private sealed interface CallResult<O> {}

  private record Ok<O>(O output, long returnedNanos) implements CallResult<O> {}

  private record Fail<O>() implements CallResult<O> {}

  private record Info<O>() implements CallResult<O> {}
}

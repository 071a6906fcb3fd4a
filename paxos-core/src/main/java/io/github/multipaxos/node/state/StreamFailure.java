package io.github.multipaxos.node.state;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the first failure of a stream that the application uses. A {@code PrintStream} or a
 * {@code Scanner} hides the exception, and a part of the state would then pass for all of it.
 */
final class StreamFailure {

  /** An operation of a stream that returns a number. */
  interface Call {
    long run() throws IOException;
  }

  /** An operation of a stream that returns nothing. */
  interface Action {
    void run() throws IOException;
  }

  private volatile @Nullable Throwable first;

  /** Runs an operation. After a failure, throws that again: the position in the stream is lost. */
  long call(Call operation) throws IOException {
    rethrow();
    try {
      return operation.run();
    } catch (IOException | RuntimeException | Error e) {
      first = e;
      throw e;
    }
  }

  /** Like {@link #call}, for an operation without a result. */
  void run(Action operation) throws IOException {
    call(
        () -> {
          operation.run();
          return 0;
        });
  }

  /** Throws what the stream has thrown, if anything. */
  void rethrow() throws IOException {
    Throwable failure = first;
    if (failure instanceof IOException e) {
      throw e;
    } else if (failure instanceof RuntimeException e) {
      throw e;
    } else if (failure instanceof Error e) {
      throw e;
    }
  }
}

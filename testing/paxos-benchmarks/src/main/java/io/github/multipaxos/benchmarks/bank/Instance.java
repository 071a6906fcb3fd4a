package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import java.time.Duration;

/**
 * An instance of the application, which coordinates transfers. A transfer moves 1 from an account
 * in the first database to the same account in the second.
 */
public record Instance(Jvm process) {

  /**
   * How many transfers have committed, and in what time.
   *
   * @param failure why the first transfer that failed did so; empty if none has
   */
  public record Load(long transfers, long nanos, String failure) {
    /** Returns the transfers in a second. */
    public double rate() {
      return transfers * 1e9 / nanos;
    }
  }

  /** Runs up to {@link Bank#MOST_CLIENTS} clients, each on its own account. */
  public Load load(int clients, Duration duration) throws InterruptedException, FailedRunException {
    Line reply =
        process.call(Line.of("load").with("clients", clients).with("nanos", duration.toNanos()));
    return new Load(reply.number("count"), reply.number("nanos"), reply.text("failure"));
  }

  /** Begins a transfer and pauses it after a step. Returns false if it has failed before. */
  boolean begin(int account, Step step) throws InterruptedException, FailedRunException {
    return process.ask(Line.of("begin").with("account", account).with("step", step));
  }

  /** Returns the answer to a transfer that was paused. */
  public Told told(int account) throws InterruptedException, FailedRunException {
    return Told.valueOf(process.call(Line.of("told").with("account", account)).text("told"));
  }

  /** Makes the resolver of this instance wait before its next commit or rollback. */
  public void holdResolver() throws InterruptedException, FailedRunException {
    process.call(Line.of("hold-resolver"));
  }

  /** Returns whether the resolver has begun to wait since {@link #holdResolver}. */
  public boolean isResolverHeld() throws InterruptedException, FailedRunException {
    return process.ask(Line.of("resolver-held"));
  }

  /** Lets the paused transfers and the resolver go on. */
  public void resume() throws InterruptedException, FailedRunException {
    process.call(Line.of("resume"));
  }
}

package io.github.multipaxos.testkit.simulation.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Makes calls at a fixed rate in the virtual time of a {@link Driver}, whether earlier ones have
 * ended or not, and counts their outcomes. The calls must end on the driver's thread.
 */
public final class OpenLoad {

  private final Driver driver;
  private final Duration timeout;
  private final Function<Duration, ? extends CompletableFuture<?>> call;
  private final long periodNanos;
  private Tally tally;
  private int open;
  private boolean isStopped;

  private OpenLoad(
      Driver driver,
      double perSecond,
      Duration timeout,
      Function<Duration, ? extends CompletableFuture<?>> call) {
    this.driver = driver;
    this.timeout = timeout;
    this.call = call;
    this.periodNanos = (long) (1e9 / perSecond);
    this.tally = new Tally(driver.nanos());
  }

  /**
   * Starts a load, whose first call is made when the driver runs next.
   *
   * @param call makes one call with the timeout that it is given
   */
  public static OpenLoad start(
      Driver driver,
      double perSecond,
      Duration timeout,
      Function<Duration, ? extends CompletableFuture<?>> call) {
    if (!(perSecond > 0 && perSecond <= 1e9)) {
      throw new IllegalArgumentException(
          "a rate must be above 0 and at most one call in a nanosecond, not " + perSecond);
    }
    OpenLoad load = new OpenLoad(driver, perSecond, timeout, call);
    driver.execute(load::callNext);
    return load;
  }

  private void callNext() {
    if (isStopped) {
      return;
    }
    driver.after(periodNanos, this::callNext);
    long began = driver.nanos();
    open++;
    tally.onSent();
    var _ =
        call.apply(timeout)
            .whenComplete(
                (result, thrown) -> {
                  open--;
                  if (thrown == null) {
                    tally.onSuccess(began, driver.nanos());
                  } else {
                    tally.onFailure(thrown);
                  }
                });
  }

  /** Returns how many calls have not ended. */
  public int open() {
    return open;
  }

  /** Returns what has happened since the start or the last take, and goes on with a new tally. */
  public Tally take() {
    Tally taken = tally;
    if (!isStopped) {
      taken.extendGapTo(driver.nanos());
    }
    tally = new Tally(driver.nanos());
    return taken;
  }

  /** Makes no further call. No time passes. */
  public void stop() {
    if (!isStopped) {
      isStopped = true;
      tally.extendGapTo(driver.nanos());
    }
  }

  /** Stops, lets time pass until all calls have ended, and takes the tally. */
  public Tally finish() {
    stop();
    driver.await("the end of all calls", () -> open == 0);
    return take();
  }
}

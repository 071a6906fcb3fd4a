package io.github.multipaxos.benchmarks.replicate;

import io.github.multipaxos.testkit.process.FailedRunException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Warms up processes until their compilers are idle. Under a load that saturates the cores, the
 * compilers get only a fraction of one. So the loads run in bursts, which fill the compilers'
 * queues, and a pause follows each burst for as long as the compilers keep the machine busy.
 */
public final class Warmup {

  /** Bursts are short and frequent, because HotSpot drops a queued method that no longer runs. */
  public static final double BURST_SECONDS = 0.25;

  /** Linux counts CPU time in steps of 10 ms, so a shorter interval would tell nothing. */
  private static final double POLL_SECONDS = 0.05;

  /** A pause ends when the compilers use less than this share of the processors. */
  private static final double BUSY_SHARE = 0.4;

  /** The compilers are idle if they take less than this share of a core while the loads run. */
  private static final double IDLE_CORES = 0.1;

  /**
   * They must be idle for this much load, and for every load at least once. Less would miss rare
   * work, such as a snapshot, which sends the compilers back to methods that they had finished.
   */
  private static final double IDLE_SECONDS = 16;

  /** Applies one load for a time, and waits for its requests in flight. */
  @FunctionalInterface
  public interface Burst<L> {
    void run(L load, double seconds) throws InterruptedException, FailedRunException;
  }

  /** The clock and the compilers, as the warm-up sees them. */
  interface Machine {
    int processors();

    double seconds();

    void sleep(double seconds) throws InterruptedException;

    double compilerSeconds();

    double optimizerSeconds();
  }

  /**
   * How a warm-up ended.
   *
   * @param seconds its elapsed time
   * @param optimizerSeconds the CPU time of the optimizing compilers since the processes started,
   *     or NaN if it is unknown
   */
  public record Result(boolean isIdle, double seconds, double optimizerSeconds) {

    /** Returns the words for a report. */
    public String text() {
      String end =
          isIdle
              ? "warm after %.0f s"
              : "warm-up ended at its limit after %.0f s, perhaps too early";
      String optimizer =
          Double.isNaN(optimizerSeconds)
              ? ""
              : String.format(
                  Locale.ROOT,
                  "; the optimizing compiler took %.1f s of CPU time in all processes",
                  optimizerSeconds);
      return String.format(Locale.ROOT, end, seconds) + optimizer;
    }
  }

  private final Machine machine;

  /** Creates a warm-up for the processes of these counters. */
  public Warmup(ThreadCounters threads) {
    this(
        new Machine() {
          @Override
          public int processors() {
            return Runtime.getRuntime().availableProcessors();
          }

          @Override
          public double seconds() {
            return System.nanoTime() / 1e9;
          }

          @Override
          public void sleep(double seconds) throws InterruptedException {
            TimeUnit.NANOSECONDS.sleep(Math.round(seconds * 1e9));
          }

          @Override
          public double compilerSeconds() {
            return threads.compilerSeconds();
          }

          @Override
          public double optimizerSeconds() {
            return threads.optimizerSeconds();
          }
        });
  }

  Warmup(Machine machine) {
    this.machine = machine;
  }

  /**
   * Runs the loads in rotation, so that no later one takes a path that a compiler has left out.
   * Where the compilers cannot be observed, it runs until the limit. Unless that is zero, each load
   * begins at least once, because its first requests load classes.
   */
  public <L> Result run(List<L> loads, double burstSeconds, double limitSeconds, Burst<L> burst)
      throws InterruptedException, FailedRunException {
    double start = machine.seconds();
    double end = start + limitSeconds;
    int recent = Math.max(loads.size(), (int) Math.ceil(IDLE_SECONDS / burstSeconds));
    List<Double> compiled = new ArrayList<>(List.of(machine.compilerSeconds()));
    boolean isIdle = false;
    int least = limitSeconds > 0 ? loads.size() : 0;
    for (int i = 0; i < least || (!isIdle && machine.seconds() < end); i++) {
      double left = Math.max(0, end - machine.seconds());
      burst.run(loads.get(i % loads.size()), Math.min(burstSeconds, left));
      double total = pause(end);
      compiled.add(total);
      isIdle =
          i + 1 >= recent
              && total - compiled.get(i + 1 - recent) < IDLE_CORES * recent * burstSeconds;
    }
    return new Result(isIdle, machine.seconds() - start, machine.optimizerSeconds());
  }

  /** Leaves the cores to the compilers while they use them. Returns their CPU time so far. */
  private double pause(double end) throws InterruptedException {
    double after = machine.compilerSeconds();
    double before;
    do {
      before = after;
      machine.sleep(POLL_SECONDS);
      after = machine.compilerSeconds();
    } while (after - before >= BUSY_SHARE * machine.processors() * POLL_SECONDS
        && machine.seconds() < end);
    return after;
  }
}

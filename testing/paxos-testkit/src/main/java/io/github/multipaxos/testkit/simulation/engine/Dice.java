package io.github.multipaxos.testkit.simulation.engine;

/** The generator behind {@code RandomSource} (SplitMix64: Steele, Lea and Flood, 2014). */
public class Dice {

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;

  private long state;

  /** Creates the stream of a seed. */
  public Dice(long seed) {
    this.state = mix(seed);
  }

  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** Returns any number of type {@code long}. */
  public long nextLong() {
    state += GOLDEN;
    return mix(state);
  }

  /** Returns a number from 0 to {@code bound - 1}. */
  public long below(long bound) {
    if (bound <= 0) {
      throw new IllegalArgumentException("bound must be positive, was " + bound);
    }
    return Long.remainderUnsigned(nextLong() >>> 1, bound);
  }

  /** Returns a number from 0 to {@code bound - 1}. */
  public int below(int bound) {
    return (int) below((long) bound);
  }

  /** Returns a number from {@code least} to {@code most}, both inclusive. */
  public long between(long least, long most) {
    return least + below(most - least + 1);
  }

  /** Returns a number from 0 (inclusive) to 1 (exclusive). */
  public double fraction() {
    return (nextLong() >>> 11) * 0x1.0p-53;
  }

  /** Returns true with this probability. */
  public boolean chance(double probability) {
    return probability > 0 && fraction() < probability;
  }

  /**
   * Returns {@code least} plus an exponentially distributed number with this mean. The distribution
   * has the long tail of real delays: one number in a hundred is more than four and a half times
   * the mean.
   */
  public long tailed(long least, long mean) {
    return least + (long) (-Math.log(1 - fraction()) * mean);
  }
}

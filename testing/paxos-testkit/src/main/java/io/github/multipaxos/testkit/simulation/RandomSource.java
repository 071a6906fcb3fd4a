package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.testkit.simulation.engine.Dice;
import java.util.List;

/**
 * Generates random numbers from a seed, the same on every JVM. A fork has its own stream, so the
 * numbers that one component draws do not affect another component.
 */
public final class RandomSource extends Dice {

  /** Creates the stream of a seed. */
  public RandomSource(long seed) {
    super(seed);
  }

  /** Returns any number of type {@code long}. */
  @Override
  public long nextLong() {
    return super.nextLong();
  }

  /** Returns a number from 0 to {@code bound - 1}. */
  @Override
  public long below(long bound) {
    return super.below(bound);
  }

  /** Returns a number from 0 to {@code bound - 1}. */
  @Override
  public int below(int bound) {
    return super.below(bound);
  }

  /** Returns a number from {@code least} to {@code most}, both inclusive. */
  @Override
  public long between(long least, long most) {
    return super.between(least, most);
  }

  /** Returns a number from 0 (inclusive) to 1 (exclusive). */
  @Override
  public double fraction() {
    return super.fraction();
  }

  /** Returns true with this probability. */
  @Override
  public boolean chance(double probability) {
    return super.chance(probability);
  }

  /**
   * Returns {@code least} plus an exponentially distributed number with this mean. The distribution
   * has the long tail of real delays: one number in a hundred is more than four and a half times
   * the mean.
   */
  @Override
  public long tailed(long least, long mean) {
    return super.tailed(least, mean);
  }

  /** Returns a new, independent stream. */
  public RandomSource fork() {
    return new RandomSource(nextLong());
  }

  /** Returns a random element of the list. */
  public <T> T pick(List<T> of) {
    return of.get(below(of.size()));
  }
}

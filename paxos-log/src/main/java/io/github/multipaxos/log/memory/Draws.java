package io.github.multipaxos.log.memory;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/**
 * Makes the random decisions of disk faults. A recorded seed reproduces its run only while the
 * order and number of calls stay the same.
 */
record Draws(RandomGenerator generator) {

  int below(int bound) {
    return (int) between(0, bound - 1);
  }

  long between(long least, long most) {
    return least + (generator.nextLong() >>> 1) % (most - least + 1);
  }

  boolean chance(double probability) {
    return generator.nextDouble() < probability;
  }

  /** Selects a random share of the sectors of one file, in pieces of {@code piece} sectors. */
  IntPredicate sectors(int piece) {
    double share = generator.nextDouble();
    Map<Integer, Boolean> pieces = new HashMap<>();
    return sector -> pieces.computeIfAbsent(sector / piece, unused -> chance(share));
  }
}

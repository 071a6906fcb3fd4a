package io.github.multipaxos.testkit.simulation;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The kinds of fault in one run, each with a degree. Immutable.
 *
 * <p>A run with all kinds of fault at once rarely reaches an interesting state. A few kinds, drawn
 * separately for each seed, find more defects (Groce et al., "Swarm Testing", 2012).
 */
public final class Faults {

  private static final double LEFT_OUT = 1.0 / 3;

  /** The share of runs with low degrees. A cluster that makes no progress reveals no defects. */
  private static final double MILD = 0.6;

  /** The share of runs in which the members stay the same even if that fault was drawn. */
  private static final double FIXED_MEMBERS = 0.3;

  private final Map<Fault, Double> degrees;

  private Faults(Map<Fault, Double> degrees) {
    this.degrees = degrees;
  }

  /** Returns an instance without faults. */
  public static Faults none() {
    return new Faults(new EnumMap<>(Fault.class));
  }

  /**
   * Draws about two thirds of the kinds of fault, and one third of those that concern the whole
   * run, each with its own degree, mostly a low one.
   */
  public static Faults swarm(RandomSource random) {
    boolean isMild = random.chance(MILD);
    Map<Fault, Double> degrees = new EnumMap<>(Fault.class);
    for (Fault fault : EnumSet.range(Fault.LOSS, Fault.MEMBERSHIP_CHANGE)) {
      draw(fault, 1 - LEFT_OUT, isMild, random, degrees);
    }
    if (random.chance(FIXED_MEMBERS)) {
      degrees.remove(Fault.MEMBERSHIP_CHANGE);
    }
    for (Fault fault : EnumSet.range(Fault.UPGRADE, Fault.INTERRUPTED_CHANGE)) {
      draw(fault, LEFT_OUT, isMild, random, degrees);
    }
    return new Faults(degrees);
  }

  private static void draw(
      Fault fault, double share, boolean isMild, RandomSource random, Map<Fault, Double> degrees) {
    boolean isDrawn = random.chance(share);
    double degree = random.fraction() * (isMild ? random.fraction() : 1);
    if (isDrawn) {
      degrees.put(fault, degree);
    }
  }

  /** Returns these faults with another degree, from 0 to 1, for one kind. */
  public Faults with(Fault fault, double degree) {
    if (!(degree >= 0 && degree <= 1)) {
      throw new IllegalArgumentException(fault + " must be from 0 to 1, was " + degree);
    }
    Map<Fault, Double> changed = new EnumMap<>(Fault.class);
    changed.putAll(degrees);
    changed.put(fault, degree);
    return new Faults(changed);
  }

  /** Returns these faults without one kind. */
  public Faults without(Fault fault) {
    return with(fault, 0);
  }

  /** Returns the degree of a kind of fault, from 0 to 1. */
  public double degree(Fault fault) {
    return degrees.getOrDefault(fault, 0.0);
  }

  /** Returns whether this kind of fault occurs. */
  public boolean has(Fault fault) {
    return degree(fault) > 0;
  }

  /** Returns whether there are no faults. */
  boolean areNone() {
    return degrees.values().stream().allMatch(degree -> degree == 0);
  }

  /** Returns each kind of fault that occurs, with its degree in percent. */
  @Override
  public String toString() {
    return degrees.entrySet().stream()
        .filter(entry -> entry.getValue() > 0)
        .map(
            entry ->
                entry.getKey().name().toLowerCase(Locale.ROOT)
                    + "="
                    + Math.round(entry.getValue() * 100))
        .collect(Collectors.joining(" ", "{", "}"));
  }
}

package io.github.multipaxos.benchmarks.system;

import java.util.Locale;

/** The durability of an acknowledged operation. */
public enum DurabilityMode {
  /** A majority has synced the operation to disk. */
  FSYNC,

  /** A majority has passed the operation to the operating system. */
  NONE;

  /** Parses a value written by {@link #toString}. */
  public static DurabilityMode parse(String text) {
    for (DurabilityMode each : values()) {
      if (each.toString().equals(text)) {
        return each;
      }
    }
    throw new IllegalArgumentException("expected fsync or none, was '" + text + "'");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

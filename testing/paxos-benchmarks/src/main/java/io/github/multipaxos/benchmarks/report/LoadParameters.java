package io.github.multipaxos.benchmarks.report;

import java.util.Locale;

/**
 * The load on a system.
 *
 * @param payloadBytes the size of each command
 * @param window the number of operations in flight
 */
public record LoadParameters(int payloadBytes, int window) implements Comparable<LoadParameters> {

  private static final int KIBI = 1024;

  @Override
  public int compareTo(LoadParameters other) {
    int byPayload = Integer.compare(payloadBytes, other.payloadBytes);
    return byPayload != 0 ? byPayload : Integer.compare(window, other.window);
  }

  @Override
  public String toString() {
    return payload() + ", W=" + String.format(Locale.ROOT, "%,d", window);
  }

  private String payload() {
    return payloadBytes >= KIBI && payloadBytes % KIBI == 0
        ? payloadBytes / KIBI + " KiB"
        : payloadBytes + " B";
  }
}

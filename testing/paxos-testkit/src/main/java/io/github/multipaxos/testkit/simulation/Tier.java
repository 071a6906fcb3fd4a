package io.github.multipaxos.testkit.simulation;

/**
 * The storage and network implementations that simulated nodes use. The nodes themselves are real
 * on each tier.
 */
public enum Tier {
  /**
   * A model of a disk, and a network that carries messages without encoding them. Fast, for most
   * seeds.
   */
  MODEL,
  /**
   * The real file log on a simulated disk, and the real codec and handshake over simulated byte
   * streams.
   */
  FULL
}

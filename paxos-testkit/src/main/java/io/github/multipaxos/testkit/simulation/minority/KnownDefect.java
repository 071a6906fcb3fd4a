package io.github.multipaxos.testkit.simulation.minority;

/**
 * The defects of the product that await their repair. The search counts them, and passes. To demand
 * a repair, delete the constant, and let its one user call {@link Verdict#fail}.
 */
enum KnownDefect {
  /** A joiner does not gain on the others, and no warning names it. */
  SILENT_JOINER,
  /** A member paces the writers for more than a minute, and no warning names it. */
  SILENT_PACING,
  /** A member paces the writers for more than five minutes only because it has started. */
  ENDLESS_PACING
}

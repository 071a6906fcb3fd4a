package io.github.multipaxos.benchmarks.bank;

/** What the caller of a transfer has been told. */
public enum Told {
  NOTHING_YET,
  COMMITTED,
  ROLLED_BACK,
  UNKNOWN
}

package io.github.multipaxos.coordination.machine;

/**
 * The limits of the service. They decide what commands do, so they are the same on every member,
 * and a release can change one only together with the command version.
 */
final class Limits {

  static final int NAME_BYTES = 512;
  static final int OWNER_BYTES = 256;
  static final int CANDIDATE_BYTES = 4 << 10;
  static final int VALUE_BYTES = 256 << 10;
  static final int PERMITS = 1_000;
  static final int WAITERS_PER_NAME = 10_000;
  static final int CLAIMS_PER_SESSION = 10_000;
  static final int ABANDONED_SESSIONS = 8;
  static final int FINISHED = 64;
  static final int SESSION_BYTES = 32;
  static final int IDS = 1_024;
  static final long TOKEN_LEAD_MILLIS = 1_000;
  static final long LOCK_DELAY_MILLIS = 60L * 60 * 1000;
  static final long RELEASE_MILLIS = 5_000;
  static final long TTL_MILLIS = 3650L * 24 * 60 * 60 * 1000;

  /** Locks and entries have separate budgets, so that a full configuration stops no lock. */
  static final long LOCK_BYTES = 32L << 20;

  static final long ENTRY_BYTES = 64L << 20;

  /** From command version 2. Enough for a token in every result that all sessions can have. */
  static final long RESULT_BYTES = 16L << 20;

  /** The largest value with all that may describe it. */
  static final int REQUEST_BYTES = VALUE_BYTES + (8 << 10);

  /** A page ends when it has reached this size, so that no reply exceeds a mebibyte. */
  static final int PAGE_BYTES = 512 << 10;

  private Limits() {}
}

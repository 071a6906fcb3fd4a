package io.github.multipaxos.commit;

/** What a database tells of a branch that it does not have. */
enum Fate {
  COMMITTED,
  ROLLED_BACK,
  /** It has not ended yet. */
  OPEN,
  /** The server has taken over from another, and never got the branch. */
  LOST,
  /** The server has taken over from another, and cannot tell whether it got the branch. */
  DOUBTFUL,
  /** It is the same server, and keeps no record. */
  UNRECORDED;

  /** Returns the state of a branch that was to be committed. */
  Verdict.State ofCommit() {
    return switch (this) {
      case COMMITTED, UNRECORDED -> Verdict.State.DONE;
      case OPEN -> Verdict.State.PREPARED;
      case ROLLED_BACK, LOST -> Verdict.State.HEURISTIC_ROLLBACK;
      case DOUBTFUL -> Verdict.State.HEURISTIC_HAZARD;
    };
  }
}

package io.github.multipaxos.commit.participant;

/**
 * What a request has found or made of its branch. The codes are stored, and equal the positions.
 */
enum Outcome {
  PREPARED(0),
  COMMITTED(1),

  /** It was prepared, and then rolled back. */
  ROLLED_BACK(2),

  /** It was rolled back while it was not prepared, so that a late prepare is refused. */
  BARRED(3),

  /** The application has voted no. */
  REFUSED(4),

  /** It was refused because too much is prepared. */
  FULL(5),

  /** It is neither prepared nor remembered. */
  UNKNOWN(6),

  /** The prepare has a ticket that is too old to tell whether its branch has ended. */
  STALE(7);

  final int code;

  Outcome(int code) {
    this.code = code;
  }
}

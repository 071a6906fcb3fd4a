package io.github.multipaxos.commit;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.retry.Failures;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import javax.transaction.xa.XAException;

/** Reads the failures of resources. */
final class XaErrors {

  /** The other codes of a rollback blame the resource, the connection or the time. */
  private static final Set<Integer> VOTES =
      Set.of(XAException.XA_RBROLLBACK, XAException.XA_RBINTEGRITY, XAException.XA_RBDEADLOCK);

  private XaErrors() {}

  private static int codeOf(Exception failure) {
    return failure instanceof XAException xa ? xa.errorCode : 0;
  }

  static String sqlStateOf(Exception failure) {
    Throwable sql = failure instanceof SQLException ? failure : failure.getCause();
    return sql instanceof SQLException it && it.getSQLState() != null ? it.getSQLState() : "";
  }

  /** pgjdbc reports a serialization failure and a deadlock as XAER_RMFAIL. */
  static boolean isRolledBack(Exception failure) {
    int code = codeOf(failure);
    return (code >= XAException.XA_RBBASE && code <= XAException.XA_RBEND)
        || Set.of("40001", "40P01").contains(sqlStateOf(failure));
  }

  /**
   * Returns whether the resource refuses the work, as opposed to failing. Drivers report a violated
   * constraint, a failed earlier statement or an exception of a trigger with any XA code, so the
   * class of the SQLState counts too.
   */
  static boolean isVoteAgainst(Exception failure) {
    return VOTES.contains(codeOf(failure))
        || failure.getCause() instanceof RefusedException
        || Failures.isRejected(failure.getCause(), ErrorCodes.TOO_LARGE)
        // Not: read-only after a failover, the timeouts of a transaction, an unknown completion.
        || sqlStateOf(failure).matches("(?!25006|25P0[34]|40003)(0A|2[2357D]|4[0245]|P0)...");
  }

  /**
   * Returns whether the resource says that it does not know the branch. pgjdbc may use XAER_RMERR
   * for that, and H2 no code at all. MariaDB also says it of a branch of another connection.
   */
  static boolean isMissing(Exception failure) {
    return codeOf(failure) == XAException.XAER_NOTA
        || Set.of("42704", "90129").contains(sqlStateOf(failure));
  }

  /** Returns whether a failed commit or rollback may have left no branch. A scan tells. */
  static boolean mayBeGone(Exception failure) {
    return isMissing(failure) || codeOf(failure) == XAException.XAER_RMERR;
  }

  static XAException failure(SQLException cause) {
    XAException failure = new XAException(XAException.XAER_RMFAIL);
    failure.initCause(cause);
    return failure;
  }

  /** Returns whether the resource remembers the branch until it is told to forget it. */
  static boolean isHeuristic(Exception failure) {
    return codeOf(failure) >= XAException.XA_HEURMIX && codeOf(failure) <= XAException.XA_HEURHAZ;
  }

  /** Returns how a prepared branch has ended, if a failed commit or rollback tells that. */
  static Optional<Verdict.State> endOf(Exception failure, boolean isCommit) {
    int code = codeOf(failure);
    if (code == XAException.XA_HEURCOM) {
      return Optional.of(isCommit ? Verdict.State.DONE : Verdict.State.HEURISTIC_COMMIT);
    } else if (code == XAException.XA_HEURRB
        || (code >= XAException.XA_RBBASE && code <= XAException.XA_RBEND)) {
      return Optional.of(isCommit ? Verdict.State.HEURISTIC_ROLLBACK : Verdict.State.DONE);
    } else if (code == XAException.XA_HEURMIX) {
      return Optional.of(Verdict.State.HEURISTIC_MIX);
    } else if (code == XAException.XA_HEURHAZ
        // By the specification the work is lost. Drivers also use the code for any error of SQL.
        || (isCommit
            && code == XAException.XAER_RMERR
            && !(failure.getCause() instanceof SQLException))) {
      return Optional.of(Verdict.State.HEURISTIC_HAZARD);
    }
    return Optional.empty();
  }

  /** Returns one line, for a message or the log. */
  static String describe(Exception failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    String state = sqlStateOf(failure);
    return (cause.getMessage() == null ? cause.toString() : cause.getMessage())
            .replaceAll("\\s+", " ")
        + (state.isEmpty() ? "" : " (SQLState " + state + ")")
        + (codeOf(failure) == 0 ? "" : " (XA error " + codeOf(failure) + ")");
  }
}

package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.Reply;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the error replies for failed requests. The reply says whether the request was certainly
 * not applied or whether its outcome is unknown.
 */
final class FailureReplies {

  private static final Logger log = LoggerFactory.getLogger(FailureReplies.class);

  private FailureReplies() {}

  /** Returns the reply to one request of a batch that failed. */
  static Reply reply(Throwable failure, RequestAction action) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof RejectedException rejected) {
      boolean overloaded = rejected.code().equals(ErrorCodes.OVERLOADED);
      return error(overloaded ? "OVERLOADED" : "REJECTED", rejected.getMessage());
    }
    if (isQuery(action)) {
      return error("REJECTED", "the read failed: " + cause.getMessage());
    }
    if (!(cause instanceof OutcomeUnknownException)) {
      log.error("unexpected error while executing a command", cause);
    }
    return error("UNKNOWN", cause.getMessage() + advice(action));
  }

  private static String advice(RequestAction action) {
    if (action instanceof RequestAction.UseSession use && use.isRepeatable()) {
      return "; send the same command again, to any node, to get its result";
    }
    return action instanceof RequestAction.ExecuteTransaction
        ? "; either all commands of the transaction are applied, now or later, or none"
        : "";
  }

  /** Returns the reply to a request that exceeded its deadline before it was executed. */
  static Reply late(Duration timeout) {
    return error(
        "REJECTED",
        "timeout after "
            + timeout.toMillis()
            + " ms, while the request waited for earlier requests of the same connection");
  }

  /**
   * Returns whether the request only reads. Its outcome is never unknown, whatever its batch did.
   */
  private static boolean isQuery(RequestAction action) {
    return action instanceof RequestAction.DescribeServer
        || action instanceof RequestAction.DescribeMembers
        || action instanceof RequestAction.PreviewMembers
        || action instanceof RequestAction.StartWatch
        || action instanceof RequestAction.UseStore operate && operate.command() instanceof Query;
  }

  private static Reply error(String kind, String text) {
    return new Reply.Error(kind + " " + text);
  }
}

package io.github.multipaxos.client.logic;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;

/** A reply that becomes a result only for the caller, who knows the request (rule SV4). */
public interface TypedReply {

  /** Returns the result. Throws if the reply is none of this request. */
  Object resultOf(Object request);

  /** Returns any answer as the application gets it, or throws the failure of its request. */
  @SuppressWarnings("unchecked") // such replies exist only where R is Object
  static <R> Answer<R> open(Answer<R> answer, Object request, boolean isQuery) {
    try {
      return answer.value() instanceof TypedReply reply
          ? new Answer<>((R) reply.resultOf(request), answer.slot())
          : answer;
    } catch (RuntimeException | Error e) {
      String message =
          (isQuery ? "" : "the command was applied, but ")
              + "the client cannot decode the result of "
              + Keyed.inner(request).getClass().getSimpleName()
              + "; give it the records of the members, whose release may declare another type of"
              + " result ("
              + e
              + ")";
      throw isQuery
          ? RefusedException.invalid(message).withCode(ErrorCodes.UNREADABLE_REPLY)
          : new OutcomeUnknownException(ErrorCodes.UNREADABLE_REPLY, message);
    }
  }
}

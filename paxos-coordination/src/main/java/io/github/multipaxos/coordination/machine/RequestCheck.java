package io.github.multipaxos.coordination.machine;

import com.google.protobuf.Message;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.SessionId;
import java.nio.charset.StandardCharsets;

/** Refuses the requests that the state machine must never see. */
final class RequestCheck {

  private RequestCheck() {}

  /** Throws an {@link IllegalArgumentException} that says what is wrong, if anything is. */
  static void check(Request request) {
    String name = request.getName();
    Message operation =
        switch (request.getOperationCase()) {
          case ACQUIRE -> check(name, request.getAcquire());
          case RELEASE -> named("the name of a lock", name, request.getRelease());
          case PUT -> check(name, request.getPut());
          case DELETE -> named("a key", name, request.getDelete());
          case RESERVE_IDS -> {
            within("the number of ids", request.getReserveIds().getCount(), 1, Limits.IDS);
            yield request.getReserveIds();
          }
          case GET -> named("a key", name, request.getGet());
          case LIST_ENTRIES -> request.getListEntries();
          case LIST_LOCKS -> request.getListLocks();
          case GET_LEADER -> named("the name of an election", name, request.getGetLeader());
          case CHECK_TOKEN -> request.getCheckToken();
          case LIST_GRANTS -> {
            SessionId.parse(request.getListGrants().getSession());
            yield request.getListGrants();
          }
          case GET_TOTALS -> request.getGetTotals();
          case OPERATION_NOT_SET -> throw unknown();
        };
    line("a prefix", name, Limits.NAME_BYTES);
    // A later release would act on such a field when it replays the log, and this one would not.
    if (hasUnknownFields(request) || hasUnknownFields(operation)) {
      throw unknown();
    }
  }

  private static boolean hasUnknownFields(Message message) {
    return message.getUnknownFields().getSerializedSize() > 0;
  }

  private static IllegalArgumentException unknown() {
    return new IllegalArgumentException(
        "the request has an operation or a field that this release does not know; upgrade the"
            + " members before their clients");
  }

  private static Message check(String name, Request.Acquire acquire) {
    within("the number of permits", acquire.getPermits(), 1, Limits.PERMITS);
    within("the lock delay in ms", acquire.getLockDelayMillis(), 0, Limits.LOCK_DELAY_MILLIS);
    line("the owner", acquire.getOwner(), Limits.OWNER_BYTES);
    if (acquire.hasValue()) {
      within("the number of permits of an election", acquire.getPermits(), 1, 1);
      line("the value of a candidate", acquire.getValue(), Limits.CANDIDATE_BYTES);
    }
    return named("the name of a lock", name, acquire);
  }

  private static Message check(String key, Request.Put put) {
    within("the size of a value in bytes", put.getValue().size(), 0, Limits.VALUE_BYTES);
    within("the time to live of an entry in ms", put.getTtlMillis(), 0, Limits.TTL_MILLIS);
    within(
        "the number of abandoned sessions",
        put.getAbandonedSessionsCount(),
        0,
        Limits.ABANDONED_SESSIONS);
    put.getAbandonedSessionsList().forEach(it -> line("a session", it, Limits.SESSION_BYTES));
    return named("a key", key, put);
  }

  private static Message named(String what, String name, Message operation) {
    if (name.isEmpty()) {
      throw new IllegalArgumentException(what + " must not be empty");
    }
    line(what, name, Limits.NAME_BYTES);
    return operation;
  }

  /** These texts end up in logs and terminals, and half a surrogate pair has no encoding. */
  private static void line(String what, String text, int maxBytes) {
    int bytes = text.getBytes(StandardCharsets.UTF_8).length;
    within("the size of " + what + " in bytes", bytes, 0, maxBytes);
    for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
      int point = text.codePointAt(i);
      if (Character.isISOControl(point) || Character.getType(point) == Character.SURROGATE) {
        throw new IllegalArgumentException(
            String.format(
                "%s must not contain line breaks, control characters or broken Unicode, but has"
                    + " U+%04X at index %d",
                what, point, i));
      }
    }
  }

  private static void within(String what, long value, long least, long most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          what + " must be " + least + " to " + most + ", was " + value);
    }
  }
}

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
            yield unnamed(name, request.getReserveIds());
          }
          case REVOKE -> request.getRevoke();
          case GET -> named("a key", name, request.getGet());
          case LIST_ENTRIES -> request.getListEntries();
          case LIST_LOCKS -> request.getListLocks();
          case GET_LEADER -> named("the name of an election", name, request.getGetLeader());
          case CHECK_TOKEN -> unnamed(name, request.getCheckToken());
          case LIST_GRANTS -> {
            SessionId.parse(request.getListGrants().getSession());
            yield unnamed(name, request.getListGrants());
          }
          case GET_TOTALS -> unnamed(name, request.getGetTotals());
          case OPERATION_NOT_SET -> throw unknown();
        };
    line("a prefix", name, Limits.NAME_BYTES);
    // A later release would act on such a field when it replays the log, and this one would not.
    if (hasUnknownFields(request) || hasUnknownFields(operation)) {
      throw unknown();
    }
  }

  /** Returns the command version that introduced a request. */
  static int version(Request request) {
    return request.hasRevoke() || request.getPut().getFinishedCount() > 0
        ? CoordinationMachine.VERSION_2
        : 1;
  }

  /** An authorizer would decide by a name that has no bearing on what the operation does. */
  private static Message unnamed(String name, Message operation) {
    if (!name.isEmpty()) {
      throw new IllegalArgumentException(
          operation.getDescriptorForType().getName() + " takes no name; leave it empty");
    }
    return operation;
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
    if (put.getAbandonedSessionsCount() > 0 && !put.getIsRegistered()) {
      throw new IllegalArgumentException(
          "only a registration has abandoned sessions; set is_registered, or leave them out");
    }
    within("the number of finished entries", put.getFinishedCount(), 0, Limits.FINISHED);
    if (put.getFinishedCount() > 0
        && !(key.startsWith("xa/") && key.contains("-") && put.hasIfHeld())) {
      throw new IllegalArgumentException(
          "finished entries need if_held and a key like xa/NAME-NUMBER; delete others one by one");
    }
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

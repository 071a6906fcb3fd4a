package io.github.multipaxos.coordination.machine;

import io.github.multipaxos.coordination.proto.Reply;

/** The replies that commands and queries share. */
final class Replies {

  static final Reply OK = Reply.getDefaultInstance();
  static final Reply QUEUED = of(Reply.Status.QUEUED, "");
  static final Reply BUSY = of(Reply.Status.BUSY, "");
  static final Reply CONFLICT = of(Reply.Status.CONFLICT, "");
  static final Reply NOT_HELD = of(Reply.Status.NOT_HELD, "");

  private Replies() {}

  static Reply of(Reply.Status status, String message) {
    return Reply.newBuilder().setStatus(status).setMessage(message).build();
  }

  static Reply token(long token) {
    return Reply.newBuilder().setToken(token).build();
  }
}

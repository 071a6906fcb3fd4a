package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Reply;
import org.jspecify.annotations.Nullable;

/** A request whose reply has not been written. Confined to the event loop of its connection. */
final class PendingRequest {

  private final RequestAction action;
  private final Protocol protocol;
  private final int bytes;
  private final long arrivalNanos;
  private @Nullable Reply reply;
  private long replyBytes;

  PendingRequest(RequestAction action, Protocol protocol, int bytes, long arrivalNanos) {
    this.action = action;
    this.protocol = protocol;
    this.bytes = bytes;
    this.arrivalNanos = arrivalNanos;
    if (action instanceof RequestAction.ReplyNow answer) {
      complete(answer.reply());
    } else if (action instanceof RequestAction.ReplyAndClose part) {
      complete(part.reply());
    }
  }

  RequestAction action() {
    return action;
  }

  /** Returns the protocol version for the reply. A later request may change the connection's. */
  Protocol protocol() {
    return protocol;
  }

  /** Returns the accounted size of the request in bytes. */
  int bytes() {
    return bytes;
  }

  long arrivalNanos() {
    return arrivalNanos;
  }

  /** Returns the reply, or null if the request has not been answered. */
  @Nullable Reply reply() {
    return reply;
  }

  /** Returns the memory used by the request and its reply, in bytes. */
  long heldBytes() {
    return ConnectionLimits.REQUEST_OVERHEAD_BYTES + bytes + replyBytes;
  }

  void complete(Reply reply) {
    this.reply = reply;
    replyBytes = reply.bytes();
  }

  /** Returns whether the server closes the connection after this reply. */
  boolean closesConnection() {
    return action instanceof RequestAction.ReplyAndClose;
  }
}

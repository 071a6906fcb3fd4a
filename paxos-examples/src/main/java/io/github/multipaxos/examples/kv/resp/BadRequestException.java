package io.github.multipaxos.examples.kv.resp;

/** Thrown for an invalid request. The message is the text of the error reply. */
final class BadRequestException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean isDeferred;

  /** Creates an exception without a stack trace, because clients can cause thousands of them. */
  BadRequestException(String message) {
    this(message, false);
  }

  private BadRequestException(String message, boolean isDeferred) {
    super(message, null, false, false);
    this.isDeferred = isDeferred;
  }

  /** Creates the exception for an error that Redis finds only when it executes the command. */
  static BadRequestException deferred(String message) {
    return new BadRequestException(message, true);
  }

  /** Returns whether a transaction reports this error in its reply, instead of being aborted. */
  boolean isDeferred() {
    return isDeferred;
  }
}

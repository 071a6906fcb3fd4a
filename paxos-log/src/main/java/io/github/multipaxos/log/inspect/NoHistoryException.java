package io.github.multipaxos.log.inspect;

import java.io.IOException;

/** Thrown if a directory has no log, or only that of a node that has never been a member. */
public final class NoHistoryException extends IOException {

  private static final long serialVersionUID = 1L;

  public NoHistoryException(String message) {
    super(message);
  }
}

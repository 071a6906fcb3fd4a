package io.github.multipaxos.testkit.check.history;

import java.io.IOException;

/** Thrown if a file is not a valid history. The message names the line and the reason. */
public final class MalformedHistoryException extends IOException {

  private static final long serialVersionUID = 1L;

  MalformedHistoryException(String source, long line, String what) {
    super(source + ":" + line + ": " + what);
  }
}

package io.github.multipaxos.encoding;

import java.io.IOException;

/**
 * Thrown when a record cannot be decoded although its frame has a correct checksum. The record was
 * probably written by another release.
 */
public final class MalformedRecordException extends IOException {

  private static final long serialVersionUID = 1L;

  /** Creates the exception with a description of what is wrong. */
  public MalformedRecordException(String what) {
    super(what);
  }
}

package io.github.multipaxos.log.record;

import java.io.IOException;

/**
 * Thrown when intact bytes cannot be decoded. Since their checksum is correct, they were probably
 * written by another release.
 */
public final class MalformedRecordException extends IOException {

  private static final long serialVersionUID = 1L;

  MalformedRecordException(String what) {
    super(what);
  }
}

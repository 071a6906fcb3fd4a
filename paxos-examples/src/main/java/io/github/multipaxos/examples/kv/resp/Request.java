package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Blob;
import java.util.List;

/** A request received from a client. */
sealed interface Request {

  /**
   * A command with its arguments.
   *
   * @param words the name of the command and its arguments; at least one word
   * @param bytes the accounted size of the request in bytes
   */
  record CommandCall(List<Blob> words, int bytes) implements Request {}

  /**
   * A request that is too large. The following requests can be parsed.
   *
   * @param text the error message
   */
  record Invalid(String text) implements Request {}

  /**
   * Input that violates the protocol. Later input of the connection cannot be parsed.
   *
   * @param text the error message
   */
  record Malformed(String text) implements Request {}
}

package io.github.multipaxos.testkit.memory;

import java.io.IOException;

/** Thrown when a log is used after a simulated power cut or kill has detached it from its disk. */
final class DetachedException extends IOException {

  private static final long serialVersionUID = 1L;

  DetachedException() {
    super("a simulated crash detached this log from its memory disk; open a new log on the disk");
  }
}

package io.github.multipaxos.benchmarks.service;

import java.util.List;

/** A kind of request that both sides serve. */
enum Operation {
  TRANSFER("transfer"),
  KEYED_TRANSFER("transfer with a key"),
  READ("point read");

  private final String title;

  Operation(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /** Returns the number by which the request {@code drive} names this operation. */
  int id() {
    return List.of(values()).indexOf(this) + 1;
  }
}

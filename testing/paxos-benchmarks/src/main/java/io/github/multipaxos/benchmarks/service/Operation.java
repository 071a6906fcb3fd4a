package io.github.multipaxos.benchmarks.service;

import java.util.List;

/** A kind of request that both sides serve. */
enum Operation {
  TRANSFER("transfer", "transfer"),
  KEYED_TRANSFER("keyed", "transfer with a key"),
  READ("read", "point read"),
  LEASE_READ("lease", "point read with a lease");

  private final String word;
  private final String title;

  Operation(String word, String title) {
    this.word = word;
    this.title = title;
  }

  /** Returns the name on the command line. */
  String word() {
    return word;
  }

  boolean isRead() {
    return this == READ || this == LEASE_READ;
  }

  /** Returns what this is compared with in PostgreSQL, which has only one kind of read. */
  Operation inSql() {
    return this == LEASE_READ ? READ : this;
  }

  String title() {
    return title;
  }

  /** Returns the number by which the request {@code drive} names this operation. */
  int id() {
    return List.of(values()).indexOf(this) + 1;
  }
}

package io.github.multipaxos.benchmarks.locks;

/** A load of the command {@code locks}. */
enum Cell {
  ONE_CLIENT("1 client", 1, 1),
  ONE_LOCK("8 clients, 1 lock", 8, 1),
  MANY_LOCKS("16 clients, 16 locks", 16, 16),
  /** The first client writes, and an additional one at another server watches. */
  WATCH("write to watcher", 1, 0);

  private final String title;
  private final int clients;
  private final int locks;

  Cell(String title, int clients, int locks) {
    this.title = title;
    this.clients = clients;
    this.locks = locks;
  }

  String title() {
    return title;
  }

  int clients() {
    return clients;
  }

  int locks() {
    return locks;
  }
}

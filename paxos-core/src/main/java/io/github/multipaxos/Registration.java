package io.github.multipaxos;

/** A task, a listener or an entry that lasts until it is closed. */
@FunctionalInterface
public interface Registration extends AutoCloseable {

  /** Ends what was registered. Further calls have no effect. */
  @Override
  void close();
}

package io.github.multipaxos.benchmarks.lockservice;

import java.util.function.Consumer;

/** A client of a {@link LockService}. Its methods wait for their results. */
public interface LockClient extends AutoCloseable {

  /** Returns a lock of one of the {@link LockService#variants}. It is used by one thread. */
  Mutex mutex(String name, String variant) throws Exception;

  /** Writes a value, and returns when that is acknowledged. */
  void put(String key, String value) throws Exception;

  /** Gives the values of an existing key to the listener, until this client is closed. */
  void watch(String key, Consumer<String> listener) throws Exception;

  @Override
  void close();

  /** An exclusive lock. */
  interface Mutex {

    /** Waits for the lock. Returns a number that rises from one holder to the next. */
    long lock() throws Exception;

    /** Releases the lock. */
    void unlock() throws Exception;
  }
}

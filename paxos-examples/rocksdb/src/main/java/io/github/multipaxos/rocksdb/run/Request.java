package io.github.multipaxos.rocksdb.run;

/** What a member's process can be asked. The answer is a list of numbers. */
enum Request {
  /** Generates the values with the numbers from the first argument up to the second. */
  GENERATE,
  /** Starts the {@link Load} on as many keys as the argument says. */
  START_LOAD,
  /** Answers the load's successful increments and failed commands so far. */
  TALLY,
  /** Stops the load, and answers like {@link #TALLY}. */
  STOP_LOAD,
  /** Answers the load's longest pause since the last such request, in nanoseconds. */
  PAUSE,
  /** Waits until the node is ready. Answers the load's counter and the digest, linearizably. */
  READ,
  /** Takes a snapshot, and answers how many nanoseconds that took. */
  SNAPSHOT,
  /** Begins to add the member with the given id and address. */
  ADMIT,
  /** Answers 1 if that member has been added, otherwise 0. */
  IS_ADMITTED,
  /** Removes the member with the given id. */
  REMOVE,
  /** Answers the bytes received from peers. */
  RECEIVED
}

package io.github.multipaxos.testkit.conformance;

/** Simulates a crash of the process or the machine. */
@FunctionalInterface
interface Crash {
  /** Returns a copy of the storage as a crash at this moment would leave it. */
  LogStorage storageAfterCrash() throws Exception;
}

package io.github.multipaxos.testkit.conformance;

import java.time.Duration;
import org.junit.jupiter.api.Assumptions;

/** Provides the log under test to the conformance checks. Test classes implement it. */
public interface LogFixture {

  /** Returns a new, empty storage at each call. The test class removes it after the test. */
  LogStorage newStorage() throws Exception;

  /** Returns how long a check waits for an expected event before it fails: 20 seconds. */
  default Duration timeout() {
    return Duration.ofSeconds(20);
  }

  /** Returns the fault injection of a storage, or skips the calling check if there is none. */
  default StorageFaults faultsOf(LogStorage storage) {
    Assumptions.assumeTrue(
        storage.faults().isPresent(), "skipped: this check needs LogStorage.faults()");
    return storage.faults().orElseThrow();
  }
}

package io.github.multipaxos.testkit.conformance;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.multipaxos.spi.LocalFacts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the {@link LocalFacts} of a log, if it offers them. Part of {@link DurableLogConformance}.
 */
interface LocalFactsConformance extends LogFixture {

  private static void assertFact(byte[] expected, LogProbe log, String name, String when) {
    assertArrayEquals(
        expected,
        log.facts().flatMap(it -> it.get(name)).orElse(null),
        "LocalFacts.get must return the latest value of a name " + when);
  }

  /** "Written before the callbacks of later appends run and before the log has closed". */
  @Test
  default void keepsTheLatestFactsAfterRestartsAndKills() throws Exception {
    byte[] large = new byte[LocalFacts.MAX_BYTES];
    Arrays.fill(large, (byte) -1);
    byte[] small = {1, 2};
    LogStorage storage = newStorage();
    List<LogStorage> left = new ArrayList<>();
    try (LogProbe log = LogProbe.open(this, storage)) {
      LocalFacts facts = log.facts().orElse(null);
      if (facts == null) {
        return;
      }
      assertTrue(facts.get("first").isEmpty(), "a new log must have no facts");
      facts.put("first", large);
      facts.put("second-2", large);
      log.awaitDurable(log.append(SampleRecords.voted(1)));
      facts.put("first", small);
      assertFact(small, log, "first", "at once");
      log.awaitDurable(log.append(SampleRecords.voted(2)));
      left.add(storage.afterKill());
      facts.put("last", small);
    }
    left.add(storage);
    for (LogStorage each : left) {
      try (LogProbe next = LogProbe.open(this, each)) {
        assertFact(small, next, "first", "after a restart");
        assertFact(large, next, "second-2", "after a restart");
      }
    }
    try (LogProbe next = LogProbe.open(this, storage)) {
      assertFact(small, next, "last", "that was stored just before the log was closed");
    }
  }
}

package io.github.multipaxos.protocol;

import static io.github.multipaxos.protocol.SimulatedLine.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Decree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule L15, in simulated time. */
class TransferRateTest {

  private static final Decree SMALL = decree(4 << 10);
  private static final Decree MEDIUM = decree(64 << 10);
  private static final Decree LARGE = decree(256 << 10);
  private static final int SECONDS = 10;

  /** The simulated line carries {@link Decree#bytes}, of which 248 are beyond the given size. */
  private static Decree decree(int bytes) {
    return Samples.batch(Samples.command(2, 1, bytes - 128));
  }

  static List<Arguments> grid() {
    List<Arguments> grid = new ArrayList<>();
    for (int megabits : List.of(5, 16, 100, 1000)) {
      for (int roundTripMillis : List.of(1, 30, 200)) {
        grid.add(Arguments.of(megabits, roundTripMillis));
      }
    }
    return grid;
  }

  private static void assertFills(SimulatedLine line, double share) {
    assertThat(share).as("share of the line").isGreaterThan(0.8);
    assertThat(line.sentPerData()).as("bytes sent per byte of data").isLessThan(1.02);
    assertThat(line.longestHeartbeatGapNanos).as("heartbeat gap").isLessThan(800 * MILLIS);
    assertThat(line.mostQueuedBytes).as("send queue").isLessThan(15 << 20);
  }

  @ParameterizedTest
  @MethodSource("grid")
  void aSnapshotFillsTheLine(int megabits, int roundTripMillis) {
    SimulatedLine line = new SimulatedLine(megabits, roundTripMillis);

    assertFills(line, line.fetchSnapshot(line.bytesIn(SECONDS)));
  }

  @ParameterizedTest
  @MethodSource("grid")
  void aLogFillsTheLine(int megabits, int roundTripMillis) {
    for (Decree each : List.of(megabits < 100 ? SMALL : MEDIUM, LARGE)) {
      SimulatedLine line = new SimulatedLine(megabits, roundTripMillis);

      assertFills(
          line, line.fetchLog(line.bytesIn(SECONDS), slot -> slot == 1 ? Samples.NOOP : each));
    }
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "5, 200", "100, 1", "100, 200"})
  void decreesOfChangingSizeFillTheLine(int megabits, int roundTripMillis) {
    LongFunction<Decree> mixed = slot -> slot % 17 == 0 ? LARGE : slot % 3 == 0 ? MEDIUM : SMALL;
    LongFunction<Decree> growing = slot -> slot < 500 ? SMALL : MEDIUM;
    for (LongFunction<Decree> log : List.of(mixed, growing)) {
      SimulatedLine line = new SimulatedLine(megabits, roundTripMillis);

      assertThat(line.fetchLog(line.bytesIn(2 * SECONDS), log)).isGreaterThan(0.8);
      assertThat(line.sentPerData()).isLessThan(1.1);
      assertThat(line.longestHeartbeatGapNanos).isLessThan(1000 * MILLIS);
    }
  }

  @Test
  void decreesThatTakeLongerThanAnyTimeoutAreNotRepeatedForEver() {
    Decree largest = decree(1 << 20);
    SimulatedLine line = new SimulatedLine(5, 200);

    assertThat(line.fetchLog(40 << 20, slot -> largest)).isGreaterThan(0.8);
    assertThat(line.sentPerData()).isLessThan(1.1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 200})
  void aSnapshotKeepsToTheConfiguredRate(int roundTripMillis) {
    SimulatedLine line = new SimulatedLine(1000, roundTripMillis, 64 << 20);

    line.fetchSnapshot(640 << 20);

    assertThat(line.seconds()).isBetween(9.9, 10 / 0.8);
  }

  @Test
  void aSlowDiskLimitsWhatIsRequested() {
    SimulatedLine line = new SimulatedLine(1000, 1);
    line.storeNanos = 50 * MILLIS;

    line.fetchSnapshot(200 << 20);

    assertThat(line.seconds()).isLessThan(41);
    assertThat(line.sentPerData()).isLessThan(1.02);
    assertThat(line.mostUnstoredBytes).isLessThan(32 << 20);
  }

  /** Such a peer limits the rate to about one answer per round trip. */
  @ParameterizedTest
  @CsvSource({"5, 1, 0.8", "5, 200, 0.45", "100, 1, 0.8", "100, 200, 0.2", "1000, 1, 0.8"})
  void fetchesFromPeersThatTakeOneRequestAtATime(int megabits, int roundTrip, double leastShare) {
    SimulatedLine line = new SimulatedLine(megabits, roundTrip);
    line.hasOldPeers = true;

    assertThat(line.fetchLog(line.bytesIn(megabits == 5 ? 60 : 3), slot -> MEDIUM))
        .isGreaterThan(leastShare);
    assertThat(line.sentPerData()).isLessThan(1.1);
  }

  private static double fetch(SimulatedLine line, boolean isSnapshot) {
    long bytes = line.bytesIn(SECONDS);
    return isSnapshot ? line.fetchSnapshot(bytes) : line.fetchLog(bytes, slot -> MEDIUM);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recoversFromLossRepetitionAndReordering(boolean isSnapshot) {
    SimulatedLine line = new SimulatedLine(50, 30);
    line.faults = 0.02;

    assertThat(fetch(line, isSnapshot)).isGreaterThan(0.4);
    assertThat(line.sentPerData()).isLessThan(1.2);
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 5"})
  void continuesWithAnotherPeerWhenItsSourceDies(boolean isSnapshot, int lostSeconds) {
    SimulatedLine line = new SimulatedLine(50, 30);
    line.deathNanos = 5000 * MILLIS;

    fetch(line, isSnapshot);

    assertThat(line.seconds()).isLessThan(SECONDS + lostSeconds);
    assertThat(line.sentPerData()).isLessThan(1.05);
  }
}

package io.github.multipaxos.log.inspect;

import static io.github.multipaxos.log.fixture.CrashOutcomes.keeping;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static io.github.multipaxos.log.fixture.TwoSegmentLog.FIRST;
import static io.github.multipaxos.log.fixture.TwoSegmentLog.OWNER;
import static io.github.multipaxos.log.fixture.TwoSegmentLog.SECOND;
import static io.github.multipaxos.log.fixture.TwoSegmentLog.THIRD;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.TwoSegmentLog;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.segment.ForgedHeader;
import io.github.multipaxos.log.segment.SegmentHeader;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Lost;
import io.github.multipaxos.record.LogRecord.Reached;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an inspection and the recovery come to the same result. */
class InspectionVerdictTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final FileLogOptions MEDIUM =
      FileLogOptions.DEFAULT.withBlockBytes(512).withSegmentBytes(1 << 14);

  private final SimulatedDirectory directory = new SimulatedDirectory();
  private CheckedLog node = new CheckedLog(directory);

  @BeforeEach
  void write() throws IOException {
    node = TwoSegmentLog.writtenTo(directory);
  }

  private static void assertJudgedAlike(SimulatedDirectory directory) throws IOException {
    RecordingVisitor seen = RecordingVisitor.in(directory);
    List<LogRecord> replayed;
    try {
      replayed = CheckedLog.recover(directory);
    } catch (DamagedLogException e) {
      assertThat(seen.isDamaged()).as(e.getMessage()).isTrue();
      assertThat(seen.findings().stream().map(LogFinding::file)).contains(e.file());
      return;
    }
    boolean isAnyLost = replayed.stream().anyMatch(it -> it instanceof Lost);
    assertThat(seen.findings().stream().filter(LogFinding::mayLoseRecords))
        .allMatch(it -> isAnyLost);
    assertThat(seen.isDamaged() || !isAnyLost).isTrue();
    List<LogRecord> records =
        replayed.stream().filter(it -> !(it instanceof Lost || it instanceof Reached)).toList();
    boolean isHeaderLost =
        replayed.stream().anyMatch(it -> it instanceof Lost lost && lost.place().endsWith(" 0"));
    if (isHeaderLost) {
      assertThat(seen.records())
          .endsWith(records.toArray(LogRecord[]::new)); // the log does not open
    } else {
      assertThat(seen.records()).isEqualTo(records);
    }
  }

  @Test
  @Tag("full")
  void judgesEveryFlippedBitAsAnOpeningDoes() throws IOException {
    for (String name : List.of("identity", FIRST, SECOND)) {
      byte[] good = directory.bytes(name);
      for (int at = 0; at < good.length; at++) {
        byte[] bad = good.clone();
        bad[at] ^= (byte) (1 << (at % 8));

        assertJudgedAlike(TwoSegmentLog.with(directory, name, bad));
      }
    }
  }

  @Test
  void judgesEverySectorOfZerosAsAnOpeningDoes() throws IOException {
    for (int round = 0; round < 2; round++) {
      for (String name : List.of(FIRST, SECOND)) {
        for (int at = 512; at < 9 * 512; at += 512) {
          byte[] bad = directory.bytes(name).clone();
          Arrays.fill(bad, at, at + 512, (byte) 0);

          assertJudgedAlike(TwoSegmentLog.with(directory, name, bad));
        }
      }
      node.threads().idle(); // with a fence after it, a torn write counts as damage
    }
  }

  @Test
  void judgesEveryFlippedBitOfTheLastFenceAsAnOpeningDoes() throws IOException {
    node.threads().idle();
    byte[] good = directory.bytes(THIRD);

    for (int at = 512; at < 3 * 512; at += ONE_IN) {
      byte[] bad = good.clone();
      bad[at] ^= 1;

      assertJudgedAlike(TwoSegmentLog.with(directory, THIRD, bad));
    }
  }

  @Test
  void judgesWhatAPowerCutLeavesAsAnOpeningDoes() throws IOException {
    SimulatedDirectory files = new SimulatedDirectory();
    node = new CheckedLog(files, MEDIUM);
    node.open();
    node.persist(voted(1, 1, "one"));
    files.fault(
        operation -> {
          if (operation.startsWith("force")) {
            throw new IOException("the power fails");
          }
        });
    node.persist(voted(2, 2, "two".repeat(300)), voted(3, 2, "\0".repeat(1500) + "three"));
    List<Integer> sectors = files.unsynced(FIRST);
    assertThat(sectors).hasSizeGreaterThan(4);
    int torn = 0;

    for (int subset = 0; subset < 1 << sectors.size(); subset++) {
      int kept = subset;
      SimulatedDirectory after =
          files.afterCrash(keeping(sector -> (kept >> sectors.indexOf(sector) & 1) == 1));
      torn += RecordingVisitor.in(after).findings().size();
      assertJudgedAlike(after);
    }
    assertThat(torn).isGreaterThan(1 << (sectors.size() - 2));
  }

  @Test
  void judgesAnEndThatIsNotTheEndAsAnOpeningDoes() throws IOException {
    int intact = 0;
    for (long end = 512; end <= 11 * 512; end += 512) {
      for (long sequence = 1; sequence <= 8; sequence++) {
        byte[] bytes = directory.bytes(SECOND).clone();
        SegmentHeader forged = new SegmentHeader(OWNER, 2, 9 * 512, 512, end, sequence);
        ForgedHeader.write(forged, bytes);
        SimulatedDirectory copy = TwoSegmentLog.with(directory, SECOND, bytes);

        intact += RecordingVisitor.in(copy).isDamaged() ? 0 : 1;
        assertJudgedAlike(copy);
      }
    }
    assertThat(intact).isEqualTo(1);
  }
}

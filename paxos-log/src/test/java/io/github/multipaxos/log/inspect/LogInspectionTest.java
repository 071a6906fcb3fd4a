package io.github.multipaxos.log.inspect;

import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static io.github.multipaxos.log.fixture.TwoSegmentLog.FIRST;
import static io.github.multipaxos.log.fixture.TwoSegmentLog.SECOND;
import static io.github.multipaxos.log.fixture.TwoSegmentLog.THIRD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.fixture.TwoSegmentLog;
import io.github.multipaxos.log.frame.ForgedFrame;
import io.github.multipaxos.log.inspect.LogFinding.Kind;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that an inspection reports damage and reads the records after it. */
class LogInspectionTest {

  private static final FileLogOptions MEDIUM =
      FileLogOptions.DEFAULT.withBlockBytes(512).withSegmentBytes(1 << 14);

  private final SimulatedDirectory directory = new SimulatedDirectory();
  private CheckedLog node = new CheckedLog(directory);

  @BeforeEach
  void write() throws IOException {
    node = TwoSegmentLog.writtenTo(directory);
  }

  /** Returns the records after the first {@code count}. */
  private List<LogRecord> behind(int count) {
    return node.acknowledged().subList(count, node.acknowledged().size());
  }

  private void flip(String name, int at) {
    byte[] bytes = directory.bytes(name).clone();
    bytes[at] ^= 1;
    directory.damage(name, bytes);
  }

  @Test
  void seesEveryRecordOfAnIntactLogAndChangesNothing() throws IOException {
    byte[] before = directory.bytes(SECOND).clone();
    List<String> operations = List.copyOf(directory.operations());

    RecordingVisitor seen = RecordingVisitor.in(directory);

    assertThat(seen.records()).isEqualTo(node.acknowledged());
    assertThat(seen.findings()).isEmpty();
    assertThat(seen.sequences()).containsExactlyElementsOf(through(8));
    assertThat(seen.identities().get(0).boot()).isEqualTo(1);
    assertThat(directory.bytes(SECOND)).isEqualTo(before);
    assertThat(directory.operations()).isEqualTo(operations);
  }

  private static List<Long> through(long sequence) {
    return LongStream.rangeClosed(1, sequence).boxed().toList();
  }

  @Test
  void seesTheRecordsBehindADamagedFrame() throws IOException {
    flip(FIRST, 1536 + 100);

    RecordingVisitor seen = RecordingVisitor.in(directory);

    assertThat(seen.records()).isEqualTo(behind(2));
    assertThat(seen.findings()).hasSize(1);
    assertThat(seen.findings().get(0).offset()).isEqualTo(1536);
    assertThat(seen.findings().get(0).problem())
        .isEqualTo(
            "frame 3 with 2 records has a wrong checksum, although segment 2 states that the log"
                + " was durable up to offset 4096");
  }

  @Test
  void namesTheFramesThatLostTheirHeaders() throws IOException {
    flip(FIRST, 1536 + 20);
    flip(FIRST, 2048 + 20);

    RecordingVisitor seen = RecordingVisitor.in(directory);

    assertThat(seen.records()).isEqualTo(behind(3));
    assertThat(seen.findings()).hasSize(1);
    assertThat(seen.findings().get(0).problem())
        .startsWith("no intact frame is there (it was frames 3 to 4), although segment 2 states");
  }

  @Test
  void seesTheRecordsBehindDamageInTheLastSegmentToo() throws IOException {
    flip(SECOND, 512 + 20);

    RecordingVisitor seen = RecordingVisitor.in(directory);

    assertThat(seen.sequences()).doesNotHaveDuplicates().hasSize(7).contains(8L);
    assertThat(seen.findings()).hasSize(1);
    assertThat(seen.findings().get(0).problem()).contains("states that it was durable");
  }

  /** The fence at the end consists of two frames without records. */
  @Test
  void saysThatNothingIsLostWithTheSecondHalfOfTheLastFence() throws IOException {
    node.threads().idle();
    flip(THIRD, 1024 + 20);

    RecordingVisitor seen = RecordingVisitor.in(directory);

    assertThat(seen.records()).isEqualTo(node.acknowledged());
    assertThat(seen.isDamaged()).isTrue();
    assertThat(seen.findings())
        .singleElement()
        .satisfies(it -> assertThat(it.mayLoseRecords()).isFalse())
        .satisfies(it -> assertThat(it.advice()).contains("Nothing is lost"));
  }

  @Test
  void findsTheFramesOfASegmentWithoutAHeader() throws IOException {
    for (FileLogOptions options : List.of(CheckedLog.SMALL, MEDIUM, MEDIUM.withBlockBytes(2048))) {
      SimulatedDirectory files = new SimulatedDirectory();
      node = new CheckedLog(files, options);
      node.open();
      node.persist(voted(1, 1, "one"));
      node.persist(voted(2, 1, "two".repeat(200)));
      node.persist(voted(3, 1, "three"));
      byte[] bytes = files.bytes(FIRST).clone();
      bytes[30] ^= 1;
      files.damage(FIRST, bytes);

      RecordingVisitor seen = RecordingVisitor.in(files);

      assertThat(seen.records()).isEqualTo(node.acknowledged());
      assertThat(seen.findings()).hasSize(1);
      assertThat(seen.findings().get(0).problem()).contains("the segment header is damaged");
    }
  }

  @Test
  void saysWhatACutOffSegmentHasLost() throws IOException {
    byte[] good = directory.bytes(FIRST);
    for (int bytes = 0; bytes < good.length; bytes += Integer.getInteger("tests.oneIn", 1)) {
      RecordingVisitor seen =
          RecordingVisitor.in(TwoSegmentLog.with(directory, FIRST, Arrays.copyOf(good, bytes)));

      assertThat(seen.isDamaged()).isTrue();
      assertThat(seen.findings().get(0).file()).endsWith(FIRST);
      assertThat(node.acknowledged()).containsSubsequence(seen.records());
      assertThat(seen.sequences()).contains(8L);
      assertThat(seen.sequences().contains(1L)).isEqualTo(bytes >= 1024);
    }

    RecordingVisitor seen =
        RecordingVisitor.in(TwoSegmentLog.with(directory, FIRST, Arrays.copyOf(good, 2048)));

    assertThat(seen.findings().stream().map(LogFinding::problem))
        .containsExactly(
            "the file is 2048 bytes long, but was 4608",
            "frames 4 to 5 missing at the end of the segment, although segment 2 states that the"
                + " log was durable up to offset 4096");
  }

  @Test
  void namesMissingSegments() throws IOException {
    for (String name : List.of(FIRST, SECOND)) {
      SimulatedDirectory copy = directory.copy();
      copy.lose(name);

      RecordingVisitor seen = RecordingVisitor.in(copy);

      assertThat(seen.findings()).hasSize(1);
      assertThat(seen.findings().get(0).file()).endsWith(name);
      assertThat(seen.findings().get(0).offset()).isEqualTo(LogFinding.WHOLE_FILE);
      assertThat(seen.records()).isNotEmpty();
    }
  }

  @Test
  void goesByTheSegmentsWhenTheIdentityIsLost() throws IOException {
    SimulatedDirectory without = directory.copy();
    without.lose("identity");
    flip("identity", 40);
    RecordingVisitor withOneCopy = RecordingVisitor.in(directory);
    flip("identity", (1 << 14) + 40);

    for (RecordingVisitor seen :
        List.of(RecordingVisitor.in(directory), RecordingVisitor.in(without))) {
      assertThat(seen.isDamaged()).isTrue();
      assertThat(seen.identities().get(0).incarnation()).isEqualTo(0x1122334455667788L);
      assertThat(seen.identities().get(0).boot()).isZero();
      assertThat(seen.records()).isEqualTo(node.acknowledged());
    }
    assertThat(withOneCopy.isDamaged()).isTrue();
    assertThat(withOneCopy.identities().get(0).boot()).isEqualTo(1);
    assertThat(withOneCopy.findings().get(0).advice()).contains("Nothing is lost");
  }

  @Test
  void goesByTheNewerCopyOfTheIdentity() throws IOException {
    byte[] older = directory.bytes("identity").clone();
    node.close();
    CheckedLog.recover(directory);
    for (int copy = 0; copy < 2; copy++) {
      byte[] newer = directory.bytes("identity").clone();
      System.arraycopy(older, copy << 14, newer, copy << 14, 128 + 3 * 8); // process, epoch, voter

      RecordingVisitor seen = RecordingVisitor.in(TwoSegmentLog.with(directory, "identity", newer));

      assertThat(seen.findings()).isEmpty();
      assertThat(seen.identities().get(0).boot()).isEqualTo(2);
    }
  }

  @Test
  void saysThatAFrameStandsWhereAnotherBelongsOrVouchesForWhatComesAfterIt() throws IOException {
    assertThat(
            afterChange(frame -> frame.putLong(ForgedFrame.SEQUENCE_AT, 4))
                .findings()
                .get(0)
                .problem())
        .isEqualTo("frame 4 was found where frame 3 is expected");
    assertThat(afterChange(frame -> frame.putLong(ForgedFrame.WATERMARK_AT, 2048)).findings())
        .singleElement()
        .satisfies(it -> assertThat(it.offset()).isEqualTo(1536))
        .satisfies(
            it ->
                assertThat(it.problem())
                    .isEqualTo("frame 3 has a durable watermark beyond its own offset"));
  }

  /** Inspects the log after a change to frame 3, which begins at offset 1536. */
  private RecordingVisitor afterChange(Consumer<ByteBuffer> change) throws IOException {
    byte[] bytes = directory.bytes(FIRST).clone();
    ForgedFrame.change(bytes, 1536, change);
    return RecordingVisitor.in(TwoSegmentLog.with(directory, FIRST, bytes));
  }

  @Test
  void refusesADirectoryWithoutALog() {
    assertThatThrownBy(() -> RecordingVisitor.in(new SimulatedDirectory()))
        .isInstanceOf(IOException.class)
        .hasMessage("/simulated contains no log: it has neither an identity file nor segments");
  }

  @Test
  void doesNotReadASegmentOfAnotherLog() throws IOException {
    SimulatedDirectory other = new SimulatedDirectory();
    FileLog stranger = SimulatedLog.in(other, CheckedLog.SMALL, new ManualScheduler(), () -> 99);
    stranger.open(
        TestRecords.CLUSTER,
        TestRecords.NODE,
        Set.of(TestRecords.NODE),
        record -> {},
        (reason, cause) -> {});

    RecordingVisitor seen =
        RecordingVisitor.in(TwoSegmentLog.with(directory, FIRST, other.bytes(FIRST)));

    assertThat(seen.findings()).hasSize(1);
    assertThat(seen.findings().get(0).problem()).contains("was moved or copied here");
  }

  @Test
  void tellsALaterFormatFromDamage() throws IOException {
    List<Consumer<ByteBuffer>> changes =
        List.of(
            frame -> frame.putShort(ForgedFrame.VERSION_AT, (short) 3),
            frame -> frame.putShort(ForgedFrame.RECORD_VERSION_AT, (short) 4),
            frame -> frame.putInt(ForgedFrame.GROUP_AT, 7));
    for (Consumer<ByteBuffer> change : changes) {
      RecordingVisitor seen = afterChange(change);

      assertThat(seen.findings()).hasSize(1);
      assertThat(seen.findings().get(0).kind()).isEqualTo(Kind.UNREADABLE);
      assertThat(seen.records()).isEqualTo(behind(2));
    }
  }

  @Test
  void seesTheRecordsBesideOneOfALaterKind() throws IOException {
    RecordingVisitor seen = afterChange(frame -> frame.put(ForgedFrame.RECORD_TYPE_AT, (byte) 99));

    assertThat(seen.findings()).hasSize(1);
    assertThat(seen.findings().get(0).kind()).isEqualTo(Kind.UNREADABLE);
    assertThat(seen.findings().get(0).problem()).contains("record of unknown type 99");
    assertThat(seen.records()).isEqualTo(behind(1));
  }

  @Test
  void goesOnBehindASectorThatCannotBeRead() throws IOException {
    RecordingVisitor seen = RecordingVisitor.in(directory.failReads(FIRST, 1536));

    assertThat(seen.records()).isEqualTo(behind(2));
    assertThat(seen.findings()).hasSize(1);
    assertThat(seen.findings().get(0).problem())
        .startsWith("it cannot be read (")
        .contains("Input/output error")
        .contains("(it was frame 3)");
  }

  @Test
  void doesNotCallAHeaderDamagedThatCannotBeRead() throws IOException {
    RecordingVisitor seen = RecordingVisitor.in(directory.failReads(FIRST, 0));

    assertThat(seen.findings().get(0).problem())
        .startsWith("the segment header cannot be read (Input/output error)");
  }

  @Test
  void looksAgainAtALogThatIsWrittenToMeanwhile() throws IOException {
    for (boolean inUse : new boolean[] {true, false}) {
      CheckedLog writer = new CheckedLog(new SimulatedDirectory(), FileLogOptions.DEFAULT);
      writer.open();
      writer.persist(voted(1, 1, "one"));
      RecordingVisitor seen = new RecordingVisitor();
      // more than the window that has been read by then
      Runnable write =
          () -> {
            for (long slot = 2; slot <= 40; slot++) {
              writer.persist(voted(slot, 1, "x".repeat(50_000)));
            }
          };

      LogInspection.of(writer.directory(), inUse).walk(new AtFirstRecord(seen, write));

      assertThat(seen.isDamaged()).isEqualTo(!inUse);
      assertThat(seen.records().equals(writer.acknowledged())).isEqualTo(inUse);
    }
  }

  /** Runs an action when the inspection reaches the first record. */
  private record AtFirstRecord(RecordingVisitor seen, Runnable action) implements LogVisitor {
    @Override
    public void record(LogFrame frame, long offset, LogRecord record) {
      if (seen.records().isEmpty()) {
        action.run();
      }
      seen.record(frame, offset, record);
    }

    @Override
    public void finding(LogFinding finding) {
      seen.finding(finding);
    }
  }
}

package io.github.multipaxos.log.recovery;

import static io.github.multipaxos.log.fixture.TestRecords.learnt;
import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.fixture.TwoSegmentLog;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.log.segment.ForgedHeader;
import io.github.multipaxos.log.segment.SegmentHeader;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.Lost;
import io.github.multipaxos.record.LogRecord.Reached;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damages durable data bit by bit, sector by sector, and file by file. */
class DamageTest {

  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final String FIRST = "segment-000000000001.log";
  private static final String SECOND = "segment-000000000002.log";

  private static final int COPY_DISTANCE = 1 << 14;

  /** Creates two segments, with a frame of several sectors, and a last batch without a fence. */
  private static CheckedLog crashedNode() throws IOException {
    CheckedLog node = new CheckedLog(new SimulatedDirectory());
    node.open();
    node.persist(promised(1), voted(1, 1, "one"));
    node.persist(voted(2, 1, "two".repeat(300)));
    node.persist(learnt(3, "three"));
    node.persist(voted(4, 2, "four".repeat(200)), new LogRecord.ChosenThrough(3));
    node.persist(voted(5, 2, "five".repeat(50) + "\0".repeat(1100) + "five".repeat(50)));
    assertThat(node.directory().list()).contains(SECOND).doesNotContain("segment-000000000003.log");
    return node;
  }

  @Test
  @Tag("full")
  void everyFlippedBitIsHarmlessOrToldOrRefused() throws IOException {
    CheckedLog node = crashedNode();

    for (String name : List.of("identity", FIRST, SECOND)) {
      byte[] good = node.directory().bytes(name);
      for (int at = 0; at < good.length; at++) {
        byte[] bad = good.clone();
        bad[at] ^= (byte) (1 << (at % 8));

        assertHonest(node, name, bad);
      }
    }
  }

  @Test
  @Tag("full")
  void everyByteReplacedByZerosOrOnesIsHarmlessOrToldOrRefused() throws IOException {
    CheckedLog node = crashedNode();

    for (String name : List.of(FIRST, SECOND)) {
      byte[] good = node.directory().bytes(name);
      for (int at = 0; at < good.length; at++) {
        for (byte other : new byte[] {0, (byte) 0xff}) {
          byte[] bad = good.clone();
          bad[at] = other;

          assertHonest(node, name, bad);
        }
      }
    }
  }

  @Test
  void everyTruncatedSegmentIsToldOrRefused() throws IOException {
    CheckedLog node = crashedNode();

    for (String name : List.of(FIRST, SECOND)) {
      byte[] good = node.directory().bytes(name);
      for (int bytes = 0; bytes < good.length; bytes += ONE_IN) {
        Outcome outcome = assertHonest(node, name, Arrays.copyOf(good, bytes));

        assertThat(outcome).isEqualTo(name.equals(FIRST) ? Outcome.TOLD : Outcome.REFUSED);
      }
    }
  }

  @Test
  void everyTruncatedIdentityIsHarmlessOrRefused() throws IOException {
    CheckedLog node = crashedNode();

    byte[] good = node.directory().bytes("identity");
    for (int bytes = 0; bytes < good.length; bytes += bytes < 256 ? 1 : 257) {
      assertThat(assertHonest(node, "identity", Arrays.copyOf(good, bytes)))
          .isNotEqualTo(Outcome.TOLD);
    }
  }

  @Test
  void everyLostSectorBelowTheWatermarkIsTold() throws IOException {
    CheckedLog node = crashedNode();
    node.threads().idle();

    List<Outcome> lost = new ArrayList<>();
    for (String name : List.of(FIRST, SECOND)) {
      byte[] good = node.directory().bytes(name);
      for (int sector = 0; sector < good.length / 512; sector++) {
        byte[] bad = good.clone();
        Arrays.fill(bad, 512 * sector, 512 * (sector + 1), (byte) 0);
        lost.add(assertHonest(node, name, bad));
      }
    }
    assertThat(lost).contains(Outcome.HARMLESS, Outcome.TOLD);
    assertThat(Collections.frequency(lost, Outcome.REFUSED)).isEqualTo(1); // the last header
  }

  @Test
  void aLostSectorOfTheLastBatchIsTakenForACutShortWriteUntilItIsFenced() throws IOException {
    CheckedLog node = crashedNode();
    List<LogRecord> withoutLast = node.acknowledged().subList(0, node.acknowledged().size() - 1);
    byte[] good = node.directory().bytes(SECOND);
    int last = lastNonZeroSector(good);
    byte[] bad = good.clone();
    Arrays.fill(bad, 512 * last, 512 * (last + 1), (byte) 0);

    SimulatedDirectory unfenced = node.directory().copy();
    unfenced.damage(SECOND, bad);

    assertThat(CheckedLog.recover(unfenced)).isEqualTo(withoutLast);

    node.threads().idle();
    byte[] fenced = node.directory().bytes(SECOND).clone();
    Arrays.fill(fenced, 512 * last, 512 * (last + 1), (byte) 0);
    SimulatedDirectory later = node.directory().copy();
    later.damage(SECOND, fenced);

    List<LogRecord> replayed = CheckedLog.recover(later);
    assertThat(ReplayCheck.hasLoss(replayed, node.acknowledged())).isTrue();
    assertThat(replayed)
        .endsWith(
            new Lost("/simulated/" + SECOND + " at offset " + 512 * (last - 3)),
            new Reached(TestRecords.ballot(2), 5, 0));
  }

  private static int lastNonZeroSector(byte[] bytes) {
    int last = bytes.length - 1;
    while (bytes[last] == 0) {
      last--;
    }
    return last / 512;
  }

  @Test
  void aMissingSegmentIsToldUnlessItIsTheLast() throws IOException {
    CheckedLog node = crashedNode();
    SimulatedDirectory withoutFirst = node.directory().copy();
    withoutFirst.lose(FIRST);
    SimulatedDirectory withoutLast = node.directory().copy();
    withoutLast.lose(SECOND);

    List<LogRecord> replayed = CheckedLog.recover(withoutFirst);

    assertThat(ReplayCheck.hasLoss(replayed, node.acknowledged())).isTrue();
    assertThat(replayed).startsWith(new Lost("/simulated/" + FIRST + " at offset 0"));
    assertThatThrownBy(() -> CheckedLog.recover(withoutLast))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(SECOND)
        .hasMessageContaining("missing");
  }

  @Test
  void missingSegmentsAreAllNamed() throws IOException {
    SimulatedDirectory directory = crashedNode().directory().copy();
    directory.lose(FIRST);
    directory.lose(SECOND);

    assertThatThrownBy(() -> CheckedLog.recover(directory))
        .hasMessageContaining("are missing: /simulated/" + FIRST + " to " + SECOND);
  }

  @Test
  void aHeaderThatLeavesOutPartOfTheSegmentBeforeIsTold() throws IOException {
    CheckedLog node = crashedNode();
    byte[] bytes = node.directory().bytes(SECOND).clone();
    long firstSequence = ByteBuffer.wrap(bytes).getLong(40);
    ForgedHeader.write(
        new SegmentHeader(TwoSegmentLog.OWNER, 2, 9 * 512, 512, 1536, firstSequence), bytes);
    SimulatedDirectory directory = node.directory().copy();
    directory.damage(SECOND, bytes);

    List<LogRecord> replayed = CheckedLog.recover(directory);

    assertThat(ReplayCheck.hasLoss(replayed, node.acknowledged())).isTrue();
    assertThat(replayed).contains(new Lost("/simulated/" + FIRST + " at offset 1536"));
  }

  @Test
  void aMissingIdentityIsRefused() throws IOException {
    CheckedLog node = crashedNode();
    SimulatedDirectory directory = node.directory().copy();
    directory.lose("identity");

    assertThatThrownBy(() -> CheckedLog.recover(directory))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("/simulated/identity is missing, but the directory contains peers");
  }

  @Test
  void aFrameWrittenToAnotherPlaceIsNotReadThere() throws IOException {
    CheckedLog node = crashedNode();
    byte[] bytes = node.directory().bytes(FIRST).clone();
    System.arraycopy(bytes, 1536, bytes, 512, 512);
    SimulatedDirectory directory = node.directory().copy();
    directory.damage(FIRST, bytes);

    assertThat(CheckedLog.recover(directory))
        .startsWith(new Lost("/simulated/" + FIRST + " at offset 512"))
        .containsAll(node.acknowledged());
  }

  @Test
  void aFrameWrittenOverAnotherIsFoundWhenItsSlotIsReadBack() throws IOException {
    CheckedLog node = new CheckedLog(new SimulatedDirectory());
    node.open();
    node.persist(voted(1, 1, "one"));
    node.persist(voted(1, 2, "two"));
    byte[] bytes = node.directory().bytes(FIRST);

    System.arraycopy(bytes, 1536, bytes, 2048, 512);
    node.directory().openFile(FIRST).write(ByteBuffer.wrap(bytes), 0);

    assertThatThrownBy(() -> node.read(1, 1))
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining(FIRST);
  }

  @Test
  void aFrameLeftOverFromAnEarlierLogOnTheSameDiskIsNotRead() throws IOException {
    List<SimulatedDirectory> directories = new ArrayList<>();
    for (long incarnation : new long[] {98, 99}) {
      SimulatedDirectory directory = new SimulatedDirectory();
      ManualScheduler threads = new ManualScheduler();
      FileLog log = SimulatedLog.in(directory, CheckedLog.SMALL, threads, () -> incarnation);
      log.open(
          TestRecords.CLUSTER,
          TestRecords.NODE,
          Set.of(TestRecords.NODE),
          record -> {},
          (reason, cause) -> {});
      log.append(List.of(voted(1, 1, "of " + incarnation)), () -> {});
      log.close();
      directories.add(directory);
    }
    byte[] bytes = directories.get(0).bytes(FIRST).clone();
    System.arraycopy(directories.get(1).bytes(FIRST), 1536, bytes, 1536, 512);
    directories.get(0).damage(FIRST, bytes);

    assertThat(CheckedLog.recover(directories.get(0)))
        .containsExactly(
            new Lost("/simulated/" + FIRST + " at offset 1536"),
            new Reached(TestRecords.ballot(1), 1, 0));
  }

  @Test
  void aSegmentOfAnotherLogIsNotRead() throws IOException {
    CheckedLog node = crashedNode();
    SimulatedDirectory other = new SimulatedDirectory();
    FileLog stranger = SimulatedLog.in(other, CheckedLog.SMALL, new ManualScheduler(), () -> 99);
    stranger.open(
        TestRecords.CLUSTER,
        TestRecords.NODE,
        Set.of(TestRecords.NODE),
        record -> {},
        (reason, cause) -> {});
    SimulatedDirectory directory = node.directory().copy();
    directory.damage(FIRST, other.bytes(FIRST));

    List<LogRecord> replayed = CheckedLog.recover(directory);

    assertThat(ReplayCheck.hasLoss(replayed, node.acknowledged())).isTrue();
    assertThat(replayed).startsWith(new Lost("/simulated/" + FIRST + " at offset 0"));
  }

  @Test
  void damageIsFoundWhenASlotIsReadBackToo() throws IOException {
    CheckedLog node = crashedNode();
    byte[] bytes = node.directory().bytes(FIRST);

    bytes[1536 + 100] ^= 1;
    node.directory().openFile(FIRST).write(ByteBuffer.wrap(bytes), 0);

    assertThatThrownBy(() -> node.read(1, 1))
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining(FIRST)
        .hasMessageContaining("offset 1536");
  }

  @Test
  void losingAnyCopyOfTheIdentityNeverGivesABootCountOutTwice() throws IOException {
    for (int rounds = 0; rounds < 1 << 6; rounds++) {
      CheckedLog node = crashedNode();
      node.close();
      long boot = 1;
      for (int round = 0; round < 6; round++) {
        byte[] bad = node.directory().bytes("identity").clone();
        bad[(rounds >> round & 1) * COPY_DISTANCE + 40] ^= 1;
        node.directory().damage("identity", bad);

        CheckedLog next = new CheckedLog(node.directory());
        long given = next.open().boot();
        next.close();

        assertThat(given).isGreaterThan(boot);
        boot = given;
      }
    }
  }

  @Test
  void aWriteOfTheIdentityThatLeavesGarbageDestroysOneCopyOnly() throws IOException {
    for (int force = 1; force <= 2; force++) {
      for (int damagedBefore = -1; damagedBefore <= 1; damagedBefore++) {
        CheckedLog node = crashedNode();
        SimulatedDirectory directory = node.directory().copy();
        if (damagedBefore >= 0) {
          byte[] bad = directory.bytes("identity").clone();
          bad[damagedBefore * COPY_DISTANCE + 40] ^= 1;
          directory.damage("identity", bad);
        }

        byte[] garbled = garbledAtForce(directory, force);

        assertThat(assertHonest(node, "identity", garbled)).isEqualTo(Outcome.HARMLESS);
      }
    }
  }

  /** Returns the identity after a power cut that left garbage in all unsynced data. */
  private static byte[] garbledAtForce(SimulatedDirectory directory, int force) {
    int[] left = {force};
    directory.fault(
        operation -> {
          if (operation.equals("force identity") && --left[0] == 0) {
            throw new IOException("the power fails");
          }
        });
    assertThatThrownBy(() -> CheckedLog.recover(directory)).hasMessageContaining("the power fails");
    byte[] bad = directory.bytes("identity").clone();
    for (int sector : directory.unsynced("identity")) {
      Arrays.fill(bad, 512 * sector, Math.min(bad.length, 512 * (sector + 1)), (byte) 0x5a);
    }
    return bad;
  }

  private enum Outcome {
    HARMLESS,
    TOLD,
    REFUSED
  }

  /** Checks that all records exist, or losses are reported, or the log does not open. */
  private static Outcome assertHonest(CheckedLog node, String name, byte[] content)
      throws IOException {
    SimulatedDirectory directory = node.directory().copy();
    directory.damage(name, content);
    CheckedLog reopened = new CheckedLog(directory);
    try {
      long boot = reopened.open().boot();
      assertThat(boot).isGreaterThan(1);
    } catch (DamagedLogException e) {
      assertThat(e)
          .hasMessageContaining(name)
          .hasMessageContaining("at offset " + e.offset())
          .hasMessageContaining("paxos.jar log verify /simulated");
      return Outcome.REFUSED;
    }
    boolean hasLoss = ReplayCheck.hasLoss(reopened.replayed(), node.acknowledged());
    reopened.persist(voted(9, 9, "nine"));
    reopened.close();
    List<LogRecord> again = new ArrayList<>(reopened.replayed());
    again.add(voted(9, 9, "nine"));
    assertThat(CheckedLog.recover(directory)).isEqualTo(again);
    return hasLoss ? Outcome.TOLD : Outcome.HARMLESS;
  }
}

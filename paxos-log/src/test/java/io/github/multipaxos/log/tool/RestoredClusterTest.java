package io.github.multipaxos.log.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.Backup;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.SnapshotPreamble;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredClusterTest {

  private static final Instant TAKEN = Instant.parse("2026-03-01T00:00:00Z");
  private static final long MICROS = 1_000_000;

  @TempDir private Path directory;

  /** Returns a snapshot of slot 7, with {@code state} as the state of the application. */
  private static byte[] content(String state) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    SnapshotPreamble.write(ClusterConfiguration.first(List.of(NodeId.of(3))), out);
    for (long number : new long[] {7, TAKEN.toEpochMilli(), 77, 0}) {
      out.writeLong(number); // the slot, the clock, the hash, and no earlier hashes
    }
    out.writeLong(1);
    out.writeBoolean(true);
    out.writeLong(0);
    out.writeInt(0); // no applied commands
    out.writeBytes(state);
    return bytes.toByteArray();
  }

  private static Backup backup(long slot, byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    return new Backup(
        new ClusterId("shop"), NodeId.of(3), slot, TAKEN, content.length, (int) crc.getValue());
  }

  private Path file(Backup header, byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(header.header());
    bytes.writeBytes(content);
    return Files.write(directory.resolve("shop.backup"), bytes.toByteArray());
  }

  private Path restore(Path file) throws IOException {
    Path target = directory.resolve("new");
    new NewCluster(new ClusterId("shop-2"), NodeId.of(4), target)
        .write(new RestoredCluster(file, 1000, line -> {}), "", warning -> {});
    return target;
  }

  @Test
  void writesWhatTheBackupContains() throws IOException {
    byte[] content = content("apples");

    assertThat(restore(file(backup(7, content), content))).isDirectory();
  }

  /** The file was intact when it was verified, but the disk returns something else now. */
  @Test
  void createsNothingFromWhatIsDamagedWhenItIsReadAgain() throws IOException {
    Path file = file(backup(7, content("apples")), content("apricots".substring(0, 6)));

    assertThatThrownBy(() -> restore(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("damaged");
    assertThat(directory.resolve("new")).doesNotExist();
  }

  @Test
  void continuesAboveEverySlotOfTheOldClusterEvenIfAClockIsWrong() {
    Instant now = TAKEN.plusSeconds(3600);
    long slotNow = now.getEpochSecond() * MICROS + (1L << 49);

    assertThat(RestoredCluster.slotAfter(backup(7, new byte[0]), now)).isEqualTo(slotNow);
    assertThat(RestoredCluster.slotAfter(backup(slotNow + 5, new byte[0]), now))
        .isGreaterThan(slotNow + 24 * 3600 * MICROS);
  }

  private static long firstTokenAfter(long backupSlot, Instant clock) {
    long slot = RestoredCluster.slotAfter(backup(backupSlot, new byte[0]), clock);
    return new Tokens().next(new Moment(slot + 1, clock.toEpochMilli()));
  }

  @Test
  void tokensRiseOverARestoreOnASlowClock() {
    Instant ahead = TAKEN.plus(Duration.ofDays(365));
    long drawnAfterBackup = new Tokens().next(new Moment(8, ahead.toEpochMilli()));

    for (Instant clock : List.of(TAKEN.minusSeconds(600), Instant.EPOCH)) {
      long restored = firstTokenAfter(7, clock);
      assertThat(restored).isBetween(drawnAfterBackup + 1, 1L << 53);
      assertThat(firstTokenAfter(restored, clock)).isGreaterThan(restored + 1_000_000_000);
    }
    assertThat(firstTokenAfter(7, TAKEN.plusSeconds(1)))
        .isEqualTo(firstTokenAfter(7, TAKEN) + 2 * MICROS); // the slot, and the clock
  }

  /** The first restore was a day before the backup, and its cluster went on for almost another. */
  @Test
  void aSecondRestoreIsRefusedOrItsTokensRiseWhateverItsClockShows() {
    Instant first = TAKEN.minus(Duration.ofDays(1));
    long slot = RestoredCluster.slotAfter(backup(7, new byte[0]), first);
    Instant end = TAKEN.plus(Duration.ofHours(23));
    long lost = new Tokens().next(new Moment(slot + 100_000_000, end.toEpochMilli()));

    for (int hours = -100; hours <= 100; hours++) {
      Instant clock = TAKEN.plus(Duration.ofHours(hours));
      Throwable refusal = catchThrowable(() -> RestoredCluster.requireClock(TAKEN, clock));
      if (hours < 0) {
        assertThat(refusal).hasMessageContainingAll(clock.toString(), TAKEN.toString());
      } else {
        assertThat(refusal).isNull();
        assertThat(firstTokenAfter(slot + 10, clock)).isGreaterThan(lost);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-3600, 3600})
  void wasWrittenAtTheLaterOfItsMembersClockAndTheReplicatedOne(int seconds) throws IOException {
    byte[] content = content("apples");
    Instant taken = TAKEN.plusSeconds(seconds);
    Backup header = new Backup(new ClusterId("shop"), NodeId.of(3), 7, taken, content.length, 0);

    assertThat(RestoredCluster.written(file(header, content), header))
        .isEqualTo(seconds < 0 ? TAKEN : taken);
  }

  /** So a jump must not grow with the number of earlier ones. */
  @Test
  void tokensRiseIfAnOlderBackupFollowsOneOfARestoredCluster() {
    long slot = RestoredCluster.slotAfter(backup(7, new byte[0]), TAKEN);
    long lost = firstTokenAfter(slot + 10, TAKEN.plusSeconds(60));

    assertThat(firstTokenAfter(7, TAKEN.plusSeconds(61))).isGreaterThan(lost);
  }

  /** A recovery skips no slots, so only the clock keeps it from repeating the lost tokens. */
  @Test
  void tokensRiseOverARecoveryOfARestoredCluster() {
    long slot = RestoredCluster.slotAfter(backup(7, new byte[0]), TAKEN);
    Tokens lost = new Tokens();
    Tokens surviving = new Tokens();
    Moment kept = new Moment(slot + 1, TAKEN.toEpochMilli());
    assertThat(surviving.next(kept)).isEqualTo(lost.next(kept));
    lost.next(new Moment(slot + 500, TAKEN.plusSeconds(1).toEpochMilli()), 100_000);

    assertThat(surviving.next(new Moment(slot + 2, TAKEN.plusSeconds(2).toEpochMilli())))
        .isGreaterThan(lost.last());
  }

  @Test
  void tokensFollowTheClockAfterTheShorterJumpOfAnEarlierRelease() {
    long micros = TAKEN.toEpochMilli() * 1000;

    assertThat(new Tokens().next(new Moment(micros + 1, TAKEN.toEpochMilli()))).isEqualTo(micros);
  }
}

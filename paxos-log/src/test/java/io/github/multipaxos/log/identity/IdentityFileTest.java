package io.github.multipaxos.log.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.CrashOutcomes;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.PowerCut;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.format.UnsupportedFormatException;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedDirectory.Survival;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.model.Boots;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** Tests which id the identity file records for each boot. */
class IdentityFileTest {

  private static final int COPY_DISTANCE = 1 << 14;
  private static final int MANY = 300;

  /**
   * Opens the file like a log, with the given boot id, and returns the boots that the process may
   * send.
   */
  private static Boots boot(SimulatedDirectory directory, long bootId) throws IOException {
    try (IdentityFile file =
        IdentityFile.open(
            directory, TestRecords.CLUSTER, TestRecords.NODE, Set.of(TestRecords.NODE))) {
      file.increaseBoot(bootId, 1);
      return file.identity().boots();
    }
  }

  /** Returns an identity whose boots have the ids 1, 2, and so on. */
  private static SimulatedDirectory opened(int boots) throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory();
    IdentityFile.create(
        directory, TestRecords.CLUSTER, TestRecords.NODE, Set.of(TestRecords.NODE), () -> 7);
    for (long bootId = 1; bootId <= boots; bootId++) {
      boot(directory, bootId);
    }
    return directory;
  }

  private static List<Long> latest(long bootId) {
    List<Long> bootIds = new ArrayList<>();
    for (long each = bootId; each > 0 && bootIds.size() < Boots.MAX_BOOT_IDS; each--) {
      bootIds.add(each);
    }
    return bootIds;
  }

  @Test
  void remembersWhoseTheLatestBootsWere() throws IOException {
    for (int boots : new int[] {1, 2, 255, 256, 257, 600}) {
      assertThat(boot(opened(boots - 1), boots)).isEqualTo(new Boots(boots, latest(boots)));
    }
  }

  @Test
  void keepsThemWhenSomethingElseChanges() throws IOException {
    SimulatedDirectory directory = opened(3);

    try (IdentityFile file =
        IdentityFile.open(
            directory, TestRecords.CLUSTER, TestRecords.NODE, Set.of(TestRecords.NODE))) {
      file.setLastSegment(9);
      file.setFirstSegment(4);
    }

    assertThat(boot(directory, 4)).isEqualTo(new Boots(4, latest(4)));
  }

  @Test
  void everyDirectoryDrawsANumberAtEachOpening() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory();
    CheckedLog one = new CheckedLog(directory);
    Boots first = one.open().boots();
    one.close();
    List<Long> numbers = new ArrayList<>(List.of(55L));

    FileLog log =
        SimulatedLog.in(
            directory, CheckedLog.SMALL, new ManualScheduler(), () -> numbers.remove(0));
    Boots second =
        log.open(
                TestRecords.CLUSTER,
                TestRecords.NODE,
                Set.of(TestRecords.NODE),
                record -> {},
                (reason, cause) -> {})
            .boots();
    log.close();

    assertThat(second).isEqualTo(first.opened(55));
  }

  /**
   * Cuts the power at each write and sync of an opening, with any part of the unsynced data lost.
   * Each process that could have sent a message must be found in the file.
   */
  @Test
  void aPowerCutForgetsNoProcessThatMayHaveSpoken() throws IOException {
    SimulatedDirectory before = opened(MANY);
    int lost = 0;
    for (int operations = 0; operations <= 4; operations++) {
      for (int sectors = 0; sectors < 1 << 5; sectors++) {
        SimulatedDirectory directory = before.copy();
        directory.fault(PowerCut.after(operations));
        boolean mayHaveSpoken = true;
        try {
          boot(directory, MANY + 1);
        } catch (PowerCut e) {
          mayHaveSpoken = false;
        }

        Boots next = boot(directory.afterCrash(keeping(sectors)), 4711);

        Boots unknown = new Boots(MANY, latest(MANY)).opened(4711);
        Boots known = new Boots(MANY + 1, latest(MANY + 1)).opened(4711);
        assertThat(next).isIn(mayHaveSpoken ? List.of(known) : List.of(known, unknown));
        lost += next.equals(unknown) ? 1 : 0;
      }
    }
    assertThat(lost).isPositive();
  }

  private static Survival keeping(int sectors) {
    return CrashOutcomes.keeping(
        sector -> (sectors >> sector % (COPY_DISTANCE / 512) & 1) != 0, true);
  }

  /** Otherwise a node could not start on a full disk. */
  @Test
  void needsNoMoreSpaceHoweverOftenItIsOpened() throws IOException {
    SimulatedDirectory directory = opened(0);
    directory.capacityBytes(directory.bytes("identity").length);

    for (long bootId = 1; bootId <= MANY; bootId++) {
      assertThat(boot(directory, bootId).boot()).isEqualTo(bootId);
    }
  }

  /** Either copy may be damaged later, in any way. */
  @Test
  void oneDamagedByteCostsNothing() throws IOException {
    SimulatedDirectory good = opened(3);
    for (int copy = 0; copy < 2; copy++) {
      for (int at = 0; at < 128 + 5 * 8; at++) {
        byte[] bad = good.bytes("identity").clone();
        bad[copy * COPY_DISTANCE + at] ^= 0x10;
        SimulatedDirectory directory = good.copy();
        directory.damage("identity", bad);

        assertThat(boot(directory, 4)).as("%s %s", copy, at).isEqualTo(new Boots(4, latest(4)));
      }
    }
  }

  /**
   * Such a file does not record the ids of its boots, so it could not be distinguished from a copy.
   */
  @Test
  void aFileOfTheFirstFormatIsRefusedForWhatItIs() throws IOException {
    SimulatedDirectory directory = new SimulatedDirectory();
    IdentityFile.create(
        directory, TestRecords.CLUSTER, TestRecords.NODE, Set.of(TestRecords.NODE), () -> 7);
    byte[] bytes = directory.bytes("identity").clone();
    for (int copy : new int[] {0, COPY_DISTANCE}) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes, copy, 128).slice();
      buffer.putShort(4, (short) 1).putInt(120, 0);
      CRC32C crc = new CRC32C();
      crc.update(buffer.slice(0, 124));
      buffer.putInt(124, (int) crc.getValue());
    }
    directory.damage("identity", bytes);

    assertThatThrownBy(() -> boot(directory, 1))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("identity has format 1");
  }
}

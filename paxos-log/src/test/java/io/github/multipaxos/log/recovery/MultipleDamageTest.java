package io.github.multipaxos.log.recovery;

import static io.github.multipaxos.log.fixture.TestRecords.learnt;
import static io.github.multipaxos.log.fixture.TestRecords.promised;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.DamagedLogException;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.ManualScheduler;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.memory.SimulatedDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Compacted;
import io.github.multipaxos.record.LogRecord.Lost;
import io.github.multipaxos.record.LogRecord.Promised;
import io.github.multipaxos.record.LogRecord.Reached;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests rules D5 and D6 with several damaged places at once, and as long as a loss matters. */
class MultipleDamageTest {

  private static final String FIRST = "segment-000000000001.log";
  private static final String SECOND = "segment-000000000002.log";
  private static final int SECTOR = LogFormat.SECTOR_BYTES;

  /** Creates two segments with a fence at the end. */
  private static CheckedLog fencedNode() throws IOException {
    CheckedLog node = new CheckedLog(new SimulatedDirectory());
    node.open();
    node.persist(promised(1), voted(1, 1, "one"));
    node.persist(voted(2, 1, "two".repeat(200)), new ChosenThrough(1));
    node.persist(learnt(3, "three"), promised(3));
    node.persist(voted(4, 3, "four".repeat(100)), new ChosenThrough(3));
    node.persist(promised(5));
    node.threads().idle();
    assertThat(node.directory().list()).contains(SECOND).doesNotContain("segment-000000000003.log");
    return node;
  }

  private record Place(String name, int sector) {}

  private static List<Place> places(CheckedLog node) {
    List<Place> places = new ArrayList<>();
    for (String name : List.of(FIRST, SECOND)) {
      for (int sector = 0; sector < node.directory().bytes(name).length / SECTOR; sector++) {
        places.add(new Place(name, sector));
      }
    }
    return places;
  }

  private static SimulatedDirectory damaged(CheckedLog node, List<Place> places) {
    SimulatedDirectory directory = node.directory().copy();
    for (Place place : places) {
      byte[] bytes = directory.bytes(place.name()).clone();
      for (int i = 0; i < SECTOR; i++) {
        bytes[place.sector() * SECTOR + i] ^= 0x5a;
      }
      directory.damage(place.name(), bytes);
    }
    return directory;
  }

  /**
   * Any one sector may be damaged, also one of the fence, because the fence contains the newest
   * promise twice.
   */
  @Test
  void noSingleGarbledSectorKeepsAFencedLogFromOpeningButTheLastHeaderAndTheFirstFreeOne()
      throws IOException {
    CheckedLog node = fencedNode();
    List<Place> refused = new ArrayList<>();

    for (Place place : places(node)) {
      try {
        List<LogRecord> replayed = CheckedLog.recover(damaged(node, List.of(place)));
        ReplayCheck.hasLoss(replayed, node.acknowledged());
        assertThat(highest(replayed)).isEqualTo(TestRecords.ballot(5));
      } catch (DamagedLogException e) {
        refused.add(place);
      }
    }

    assertThat(refused).hasSize(2).contains(new Place(SECOND, 0));
  }

  private static Ballot highest(List<LogRecord> replayed) {
    Reached all = Reached.NOTHING;
    for (LogRecord record : replayed) {
      all = all.with(record);
    }
    return all.promised();
  }

  @Test
  void everyTwoGarbledSectorsAreToldOrRefused() throws IOException {
    CheckedLog node = fencedNode();
    List<Place> places = places(node);
    int told = 0;

    for (Place one : places) {
      for (Place other : places) {
        if (places.indexOf(one) < places.indexOf(other)) {
          told += isTold(node, damaged(node, List.of(one, other))) ? 1 : 0;
        }
      }
    }

    assertThat(told).isGreaterThan(places.size());
  }

  /**
   * Returns whether the log opens. Checks that it reports every missing record, now and at the next
   * opening.
   */
  private static boolean isTold(CheckedLog node, SimulatedDirectory directory) throws IOException {
    List<LogRecord> replayed;
    try {
      replayed = CheckedLog.recover(directory);
    } catch (DamagedLogException e) {
      return false;
    }
    assertThat(CheckedLog.recover(directory)).isEqualTo(replayed);
    return ReplayCheck.hasLoss(replayed, node.acknowledged());
  }

  @Test
  void everySectorThatCannotBeReadIsToldOrRefused() throws IOException {
    CheckedLog node = fencedNode();
    List<Place> refused = new ArrayList<>();

    for (Place place : places(node)) {
      SimulatedDirectory disk =
          node.directory().copy().failReads(place.name(), (long) place.sector() * SECTOR);
      try {
        List<LogRecord> replayed = recover(disk);
        ReplayCheck.hasLoss(replayed, node.acknowledged());
        assertThat(highest(replayed)).isEqualTo(TestRecords.ballot(5));
        assertThat(recover(disk)).isEqualTo(replayed);
      } catch (DamagedLogException e) {
        refused.add(place);
      }
    }

    assertThat(refused).hasSize(2).contains(new Place(SECOND, 0));
  }

  private static List<LogRecord> recover(SimulatedDirectory disk) throws IOException {
    List<LogRecord> replayed = new ArrayList<>();
    FileLog log =
        SimulatedLog.in(disk, CheckedLog.SMALL, new ManualScheduler(), () -> 0x1122334455667788L);
    log.open(
        TestRecords.CLUSTER,
        TestRecords.NODE,
        Set.of(TestRecords.NODE),
        replayed::add,
        (reason, cause) -> {});
    log.close();
    return replayed;
  }

  /**
   * A vote in slot 4 is lost, and the segment contains no other above 3. The loss is reported until
   * slot 4 is compacted.
   */
  @Test
  void aLossIsToldUntilEverythingThatItMayConcernIsLetGoOf() throws IOException {
    SimulatedDirectory directory = damaged(fencedNode(), List.of(new Place(FIRST, 7)));
    Reached bound = firstReached(CheckedLog.recover(directory));
    assertThat(bound.votedThrough()).isEqualTo(4);

    List<LogRecord> early = afterCompaction(directory, bound.votedThrough() - 1);
    List<LogRecord> late = afterCompaction(directory, bound.votedThrough());

    assertThat(early).hasAtLeastOneElementOfType(Lost.class).contains(bound);
    assertThat(late).doesNotHaveAnyElementsOfTypes(Lost.class, Reached.class);
    assertThat(late).contains(new Compacted(bound.votedThrough()), promised(6));
  }

  private static Reached firstReached(List<LogRecord> replayed) {
    return (Reached)
        replayed.stream().filter(it -> it instanceof Reached).findFirst().orElseThrow();
  }

  private static List<LogRecord> afterCompaction(SimulatedDirectory directory, long throughSlot)
      throws IOException {
    CheckedLog node = new CheckedLog(directory);
    node.open();
    for (int i = 0; i < 12; i++) { // so that the following records have their own segments
      node.persist(promised(6));
    }
    node.persist(new Compacted(throughSlot), new Promised(TestRecords.ballot(6)));
    node.log().compact(throughSlot);
    node.close();
    return CheckedLog.recover(directory);
  }

  /** If the last segment is damaged, nothing is written after the damage. */
  @Test
  void goesOnInANewSegmentAfterADamagedOne() throws IOException {
    CheckedLog node = fencedNode();
    SimulatedDirectory directory = damaged(node, List.of(new Place(SECOND, 1)));
    CheckedLog reopened = new CheckedLog(directory);

    reopened.open();
    reopened.persist(voted(6, 6, "six"));

    assertThat(directory.list()).contains("segment-000000000003.log");
    assertThat(reopened.read(6, 6)).hasSize(1);
    assertThat(ReplayCheck.hasLoss(reopened.replayed(), node.acknowledged())).isTrue();
  }
}

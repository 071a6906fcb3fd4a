package io.github.multipaxos.replica.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The default limit of rule BD5, with a fake heap of 1,000 MiB. Sizes are in MiB. */
class HeapRoomTest {

  private static final long MIB = 1 << 20;

  private final FakeHeap heap = new FakeHeap();
  private final HeapGauge gauge = new HeapGauge(heap);
  private final List<Group> groups = new ArrayList<>();
  private final Group main = new Group();

  private final class FakeHeap implements HeapGauge.Heap {
    long application = 10;
    long oldGarbage;
    long youngGarbage;
    long workable = 1000;
    double bytesPerEstimatedByte = 1;
    long collections;

    /** Whether the collector runs after each change. It leaves the old garbage alone. */
    boolean collects = true;

    long reported;

    long live() {
      long rows = groups.stream().mapToLong(it -> it.size).sum();
      return application + (long) (rows * bytesPerEstimatedByte);
    }

    void collect() {
      collections++;
      reported = live() + oldGarbage;
    }

    @Override
    public long maxBytes() {
      return 1000 * MIB;
    }

    @Override
    public long workableBytes() {
      return workable * MIB;
    }

    @Override
    public long usedBytes() {
      return (live() + oldGarbage + youngGarbage) * MIB;
    }

    @Override
    public long survivingBytes() {
      return reported * MIB;
    }

    @Override
    public long collections() {
      return collections;
    }

    @Override
    public Optional<String> blindSpot() {
      return Optional.of("it is a fake");
    }
  }

  private final class Group {
    final HeapRoom room =
        new HeapRoom(gauge, () -> groups.stream().mapToLong(it -> it.room.bytes()).sum());
    long size;
    long ownLimit = Long.MAX_VALUE;

    Group() {
      groups.add(this);
    }

    long limit() {
      return room.reachedLimit(size * MIB, 0, ownLimit);
    }

    /** Removed rows stay in the heap as garbage. */
    boolean isFullAt(long newSize) {
      heap.oldGarbage += Math.max(0, size - newSize);
      size = newSize;
      if (heap.collects) {
        heap.collect();
      }
      return limit() > 0;
    }

    long fill() {
      while (!isFullAt(size + 1)) {
        assertThat(Math.max(size, heap.live())).isLessThan(1000);
      }
      return size;
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 1.5, 2})
  void isFullByWhatIsAliveIfThatExceedsTheEstimate(double bytesPerEstimatedByte) {
    heap.bytesPerEstimatedByte = bytesPerEstimatedByte;

    main.fill();

    assertThat(heap.live()).isBetween(845L, 860L);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.5, 0.9})
  void rowsThatShareLeaveRoomForTheirRestore(double bytesPerEstimatedByte) {
    heap.bytesPerEstimatedByte = bytesPerEstimatedByte;

    assertThat(main.fill()).isBetween(850L, 851L);
  }

  @Test
  void theTablesGetTheRoomThatTheApplicationHasFreed() {
    heap.application = 450;
    assertThat(main.fill()).isLessThan(450);
    heap.application = 0;
    heap.collect();

    assertThat(main.fill()).isGreaterThanOrEqualTo(839);
  }

  @Test
  void theGarbageOfARestoreCostsNoRoomOnceItIsCollected() {
    heap.oldGarbage = 300;
    assertThat(main.isFullAt(600)).isTrue();
    heap.oldGarbage = 0;
    heap.collect();

    assertThat(main.limit()).isZero();
    assertThat(main.fill()).isGreaterThanOrEqualTo(839);
  }

  @Test
  void countsRowsThatNoCollectionHasSeen() {
    main.isFullAt(300);
    heap.collects = false;

    assertThat(main.fill()).isEqualTo(840);
  }

  @Test
  void staysWithinWhatTheCollectorCanWorkWith() {
    heap.workable = 600;

    assertThat(main.fill()).isEqualTo(590);
  }

  @Test
  void youngGarbageMakesNobodyFull() {
    for (int size = 1; size < 830; size++) {
      heap.youngGarbage = 990L - size;
      assertThat(main.isFullAt(size)).isFalse();
    }
  }

  @Test
  void oldGarbageThatTheCollectorRemovesInTimeMakesNobodyFull() {
    for (int size = 1; size < 800; size++) {
      heap.oldGarbage = heap.live() + heap.oldGarbage >= 950 ? 0 : heap.oldGarbage + 10;
      assertThat(main.isFullAt(size)).isFalse();
    }
  }

  @Test
  void garbageDoesNotStopTablesThatHaveJustBecomeLarge() {
    heap.oldGarbage = 650;

    assertThat(main.fill()).isEqualTo(280);
  }

  @Test
  void tablesThatDoNotGrowDoNotBecomeFull() {
    for (int i = 0; i < 100; i++) {
      assertThat(main.isFullAt(800 + i % 3)).isFalse();
      heap.oldGarbage = 150;
    }
  }

  @Test
  void noticesThatTheApplicationHasTakenTheRoom() {
    main.isFullAt(300);
    heap.application = 610;

    main.fill();

    assertThat(heap.live()).isBetween(930L, 945L);
  }

  @Test
  void fullTablesGetNoMoreRoomByARestart() {
    assertThat(main.isFullAt(0)).isFalse();
    assertThat(main.isFullAt(845)).isTrue();
    assertThat(main.limit()).isEqualTo(840 * MIB);
    assertThat(main.isFullAt(839)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRemovalMakesRoomAtOnceAlthoughTheRowsAreStillInTheHeap(boolean collects) {
    long full = main.fill();
    heap.collects = collects;

    assertThat(main.isFullAt(full - 20)).isFalse();
    assertThat(main.isFullAt(full - 1)).isFalse();
    assertThat(main.isFullAt(full)).isTrue();
    assertThat(main.limit()).isEqualTo(840 * MIB);
  }

  @Test
  void removedRowsCanAllBeReplacedOnceTheyAreCollected() {
    long full = main.fill();
    main.isFullAt(400);
    assertThat(main.isFullAt(440)).isFalse();
    heap.oldGarbage = 0;

    assertThat(main.fill()).isEqualTo(full);
  }

  @Test
  void noticesThatRemovedRowsAreStillHeld() {
    main.fill();
    main.isFullAt(300);
    heap.application += heap.oldGarbage;
    heap.oldGarbage = 0;

    assertThat(main.fill()).isLessThanOrEqualTo(350);
  }

  @Test
  void hasRoomAgainWhenTheApplicationLetsGoOfMemory() {
    heap.application = 500;
    assertThat(main.fill()).isEqualTo(350);

    heap.application = 10;
    heap.collect();

    assertThat(main.limit()).isZero();
  }

  @Test
  void smallTablesAreNotBlamedForACacheThatFillsTheHeap() {
    for (int size = 1; size < 250; size++) {
      heap.application = 1000L - size;
      assertThat(main.isFullAt(size)).isFalse();
    }
    heap.application = 750;

    assertThat(main.isFullAt(250)).isTrue();
    assertThat(main.isFullAt(249)).isFalse();
  }

  @Test
  void groupsBecomeFullTogetherAndMakeRoomForEachOther() {
    Group other = new Group();
    Group empty = new Group();
    other.isFullAt(600);

    assertThat(main.fill()).isEqualTo(240);
    assertThat(other.limit()).isEqualTo(600 * MIB);
    assertThat(empty.limit()).isPositive();

    assertThat(other.isFullAt(500)).isFalse();
    assertThat(main.limit()).isZero();
  }

  @Test
  void aGroupWithItsOwnLimitCountsForTheOthers() {
    Group limited = new Group();
    limited.ownLimit = 0;

    assertThat(limited.isFullAt(900)).isFalse();
    assertThat(main.isFullAt(1)).isTrue();
  }

  @Test
  void anOwnLimitThatProtectsTheHeapReplacesThatOfTheHeap() {
    main.ownLimit = 500 * MIB;
    heap.application = 450;

    assertThat(main.isFullAt(499)).isFalse();
  }

  @Test
  void ownLimitsThatTogetherExceedTheHeapDoNotReplaceItsLimit() {
    Group other = new Group();
    other.ownLimit = 600 * MIB;
    main.ownLimit = 600 * MIB;

    assertThat(other.isFullAt(500)).isFalse();
    assertThat(main.fill()).isEqualTo(340);
  }

  @Test
  void onlyTheFirstGroupOfAProcessLearnsOfABlindSpot() {
    ProcessHeap process = new ProcessHeap(heap, () -> 0);

    assertThat(process.takeBlindSpot()).contains("it is a fake");
    assertThat(process.takeBlindSpot()).isEmpty();
  }

  @Test
  void goesByTheEstimateIfNothingIsReported() {
    heap.collects = false;
    heap.workable = 600;

    assertThat(main.fill()).isEqualTo(600);
  }
}

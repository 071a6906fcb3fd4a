package io.github.multipaxos.replica.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The default limit of rule BD5, with a fake heap of 1,000 MiB. Sizes are in MiB. */
class HeapRoomTest {

  private static final long MIB = 1 << 20;

  private final FakeHeap heap = new FakeHeap();
  private Duration now = Duration.ZERO;
  private final HeapGauge gauge = new HeapGauge(heap, () -> now.toNanos());
  private final List<Group> groups = new ArrayList<>();
  private final Group main = new Group();

  private final class FakeHeap implements HeapGauge.Heap {
    long application = 10;
    long oldGarbage;
    long youngGarbage;
    long workable = 1000;
    double bytesPerEstimatedByte = 1;
    boolean obeys = true;
    Duration pause = Duration.ZERO;
    int requests;

    /**
     * Rows that no collection has seen. They stay in the young generation until one is asked for.
     */
    long youngRows;

    boolean keepsRowsYoung;

    long live() {
      long rows = groups.stream().mapToLong(it -> it.size).sum();
      return application + (long) (rows * bytesPerEstimatedByte);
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
      return (live() + oldGarbage - youngRows) * MIB;
    }

    @Override
    public long collections() {
      return keepsRowsYoung ? requests : live();
    }

    @Override
    public boolean collect() {
      requests++;
      if (obeys) {
        now = now.plus(pause);
        oldGarbage = 0;
        youngGarbage = 0;
        youngRows = 0;
      }
      return obeys;
    }
  }

  private final class Group {
    final HeapRoom room =
        new HeapRoom(gauge, () -> groups.stream().mapToLong(it -> it.room.bytes()).sum());
    long size;
    boolean hasOwnLimit;

    Group() {
      groups.add(this);
    }

    long limit() {
      return room.reachedLimit(size * MIB, !hasOwnLimit);
    }

    /** Removed rows stay in the heap as garbage. */
    boolean isFullAt(long newSize) {
      heap.oldGarbage += Math.max(0, size - newSize);
      heap.youngRows += heap.keepsRowsYoung ? Math.max(0, newSize - size) : 0;
      size = newSize;
      return limit() > 0;
    }

    long fill() {
      while (!isFullAt(size + 1)) {
        assertThat(heap.live()).isLessThan(1000);
      }
      return size;
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.7, 1, 1.5, 2})
  void isFullByWhatIsAliveWhateverTheEstimateSays(double bytesPerEstimatedByte) {
    heap.bytesPerEstimatedByte = bytesPerEstimatedByte;

    main.fill();

    assertThat(heap.live()).isBetween(845L, 860L);
    assertThat(heap.requests).isBetween(1, 3);
  }

  @Test
  void countsRowsThatNoCollectionHasSeen() {
    heap.keepsRowsYoung = true;

    assertThat(main.fill()).isEqualTo(840);
  }

  @Test
  void staysWithinWhatTheCollectorCanWorkWith() {
    heap.workable = 600;

    assertThat(main.fill()).isEqualTo(590);
  }

  @Test
  void youngGarbageCausesNoCollection() {
    for (int size = 1; size < 800; size++) {
      heap.youngGarbage = 990L - size;
      assertThat(main.isFullAt(size)).isFalse();
    }
    assertThat(heap.requests).isZero();
  }

  @Test
  void oldGarbageMakesNobodyFullAndCausesFewCollections() {
    for (int size = 1; size < 830; size++) {
      heap.oldGarbage = 990L - size;
      assertThat(main.isFullAt(size)).isFalse();
    }
    assertThat(heap.requests).isBetween(1, 8);
  }

  @Test
  void tablesThatDoNotGrowCauseNoMoreCollections() {
    for (int i = 0; i < 100; i++) {
      heap.oldGarbage = 150;
      now = now.plusMinutes(1);
      assertThat(main.isFullAt(800 + i % 3)).isFalse();
    }
    assertThat(heap.requests).isOne();
  }

  @Test
  void aRemovalMakesRoomAtOnceWithoutACollection() {
    long full = main.fill();
    int requests = heap.requests;

    for (int i = 0; i < 10; i++) {
      assertThat(main.isFullAt(full - 20)).isFalse();
      assertThat(main.isFullAt(full)).isTrue();
    }

    assertThat(main.limit()).isEqualTo(840 * MIB);
    assertThat(heap.requests).isEqualTo(requests);
  }

  @Test
  void noticesThatRemovedRowsAreStillHeld() {
    main.fill();
    main.isFullAt(100);
    heap.application += heap.oldGarbage;
    heap.oldGarbage = 0;

    assertThat(main.fill()).isLessThanOrEqualTo(105);
  }

  @Test
  void hasRoomAgainWhenTheApplicationLetsGoOfMemory() {
    heap.application = 500;
    assertThat(main.fill()).isEqualTo(350);

    heap.application = 10;
    heap.oldGarbage = 490;
    now = now.plusSeconds(1);

    assertThat(main.limit()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 5000})
  void aMemberThatStaysFullCollectsRarely(int pauseMillis) {
    heap.pause = Duration.ofMillis(pauseMillis);
    main.fill();
    heap.requests = 0;

    for (int second = 0; second < 3600; second++) {
      now = now.plusSeconds(1);
      assertThat(main.limit()).isPositive();
    }

    assertThat(heap.requests).isBetween(10, Math.min(65, 3600_000 / 50 / pauseMillis));
  }

  @Test
  void smallTablesAreNotBlamedForAnApplicationThatFillsTheHeap() {
    heap.application = 920;

    assertThat(main.isFullAt(49)).isFalse();
    assertThat(heap.requests).isZero();
    assertThat(main.isFullAt(50)).isTrue();
    assertThat(main.isFullAt(49)).isFalse();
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
  void aGroupWithItsOwnLimitCountsForTheOthersButCausesNoCollection() {
    Group limited = new Group();
    limited.hasOwnLimit = true;

    assertThat(limited.isFullAt(900)).isFalse();
    assertThat(heap.requests).isZero();
    assertThat(main.isFullAt(1)).isTrue();
  }

  @Test
  void goesByTheEstimateIfTheJvmDoesNotCollectOnRequest() {
    heap.obeys = false;
    heap.oldGarbage = 850;
    assertThat(main.isFullAt(100)).isFalse();

    heap.oldGarbage = 300;
    assertThat(main.fill()).isBetween(680L, 685L);
  }
}

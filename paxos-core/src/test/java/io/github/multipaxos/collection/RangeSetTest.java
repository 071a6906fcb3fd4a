package io.github.multipaxos.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RangeSetTest {

  private static final long SLOTS = 24;

  private final RangeSet set = new RangeSet();

  @Test
  void reportsWhetherAnAdditionIsNew() {
    assertThat(set.add(5)).isTrue();
    assertThat(set.add(5)).isFalse();
    assertThat(set.contains(5)).isTrue();
    assertThat(set.contains(4)).isFalse();
    assertThat(set.contains(6)).isFalse();
  }

  @Test
  void keepsNumbersThatFollowEachOtherAsOneRange() {
    for (long number = 1; number <= 1000; number++) {
      assertThat(set.add(number)).isTrue();
    }

    assertThat(set.count()).isEqualTo(1);
    assertThat(set.add(1)).isFalse();
    assertThat(set.add(500)).isFalse();
    assertThat(set.add(1000)).isFalse();
  }

  @Test
  void joinsRangesWhenTheGapBetweenThemCloses() {
    set.add(1);
    set.add(3);
    assertThat(set.count()).isEqualTo(2);

    assertThat(set.add(2)).isTrue();

    assertThat(set.count()).isEqualTo(1);
    assertThat(set.add(3)).isFalse();
  }

  /**
   * Compares the set with an ordinary one for every sequence of six additions out of six numbers.
   */
  @Test
  void isASetWhateverTheOrder() {
    for (int sequence = 0; sequence < 46_656; sequence++) {
      RangeSet ranges = new RangeSet();
      TreeSet<Long> plain = new TreeSet<>();
      for (int rest = sequence, i = 0; i < 6; i++, rest /= 6) {
        long number = rest % 6;
        if (ranges.add(number) != plain.add(number)) {
          throw new AssertionError("sequence " + sequence + " adding " + number + " to " + plain);
        }
      }
      for (long number = -1; number <= 6; number++) {
        if (ranges.contains(number) != plain.contains(number)) {
          throw new AssertionError("sequence " + sequence + ": " + number + " in " + plain);
        }
      }
      if (ranges.count() != plain.stream().filter(it -> !plain.contains(it + 1)).count()) {
        throw new AssertionError("sequence " + sequence + " has too many ranges for " + plain);
      }
    }
  }

  @Test
  void closesTheLowestGapOnly() {
    RangeSet gappy = new RangeSet(new TreeMap<>(Map.of(2L, 3L, 7L, 7L, 9L, 12L)));

    gappy.closeLowestGap();
    assertThat(gappy.ranges()).containsExactly(Map.entry(2L, 7L), Map.entry(9L, 12L));
    gappy.closeLowestGap();
    assertThat(gappy.ranges()).containsExactly(Map.entry(2L, 12L));

    assertThat(gappy.add(5)).isFalse();
    assertThat(gappy.add(1)).isTrue();
  }

  @Test
  void hasNoGapToCloseInOneRangeOrNone() {
    set.closeLowestGap();
    assertThat(set.count()).isZero();
    set.add(4);

    set.closeLowestGap();

    assertThat(set.ranges()).containsExactly(Map.entry(4L, 4L));
  }

  @Test
  void copiesTheGivenRanges() {
    TreeMap<Long, Long> ranges = new TreeMap<>(Map.of(1L, 5L));
    RangeSet copy = new RangeSet(ranges);

    copy.add(6);

    assertThat(ranges).containsExactly(Map.entry(1L, 5L));
    assertThat(copy.ranges()).containsExactly(Map.entry(1L, 6L));
  }

  @Test
  void findsNothingMissingAtFirst() {
    RangeSet none = new RangeSet();

    assertThat(none.isEmpty()).isTrue();
    assertThat(none.firstAbove(0)).isEqualTo(Long.MAX_VALUE);
    assertThat(none.lastThrough(Long.MAX_VALUE)).isZero();
  }

  @Test
  void doesNotChangeItsCopy() {
    RangeSet gaps = new RangeSet();
    gaps.add(3, 5);
    RangeSet copy = gaps.copy();

    gaps.remove(4);

    assertThat(gaps.throughOf(3)).isEqualTo(3);
    assertThat(copy.throughOf(3)).isEqualTo(5);
  }

  @Test
  void limitsAnUnboundedGap() {
    RangeSet gaps = new RangeSet();
    gaps.add(4, Long.MAX_VALUE);
    assertThat(gaps.throughOf(4)).isEqualTo(Long.MAX_VALUE);

    gaps.removeAbove(9);

    assertThat(gaps.firstAbove(8)).isEqualTo(9);
    assertThat(gaps.firstAbove(9)).isEqualTo(Long.MAX_VALUE);
  }

  /** Compares all answers with those of a plain set of slots after each of many random changes. */
  @Test
  void answersAsASetOfSlotsDoes() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      RangeSet gaps = new RangeSet();
      TreeSet<Long> slots = new TreeSet<>();
      for (int change = 0; change < 60; change++) {
        change(random, gaps, slots);
        compare(gaps, slots, "seed " + seed + " change " + change + " " + slots);
      }
    }
  }

  private static void change(Random random, RangeSet gaps, NavigableSet<Long> slots) {
    long slot = 1L + random.nextInt((int) SLOTS);
    switch (random.nextInt(10)) {
      case 0, 1, 2 -> {
        long through = slot + random.nextInt(6) - 1;
        gaps.add(slot, through);
        for (long each = slot; each <= through; each++) {
          slots.add(each);
        }
      }
      case 3 -> {
        gaps.removeThrough(slot / 4);
        slots.headSet(slot / 4, true).clear();
      }
      case 4 -> {
        gaps.removeAbove(SLOTS - slot / 4);
        slots.tailSet(SLOTS - slot / 4, false).clear();
      }
      case 5, 6 -> assertThat(gaps.add(slot)).isEqualTo(slots.add(slot));
      default -> {
        gaps.remove(slot);
        slots.remove(slot);
      }
    }
  }

  private static void compare(RangeSet gaps, NavigableSet<Long> slots, String when) {
    assertThat(gaps.isEmpty()).as(when).isEqualTo(slots.isEmpty());
    for (long slot = 0; slot <= SLOTS + 8; slot++) {
      Long above = slots.higher(slot);
      Long through = slots.floor(slot);
      assertThat(gaps.firstAbove(slot)).as(when).isEqualTo(above == null ? Long.MAX_VALUE : above);
      assertThat(gaps.lastThrough(slot)).as(when).isEqualTo(through == null ? 0 : through);
      long end = slot;
      while (slots.contains(slot) && slots.contains(end + 1)) {
        end++;
      }
      assertThat(gaps.throughOf(slot)).as(when).isEqualTo(end);
    }
  }
}

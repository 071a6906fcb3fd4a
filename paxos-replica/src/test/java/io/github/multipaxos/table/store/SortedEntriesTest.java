package io.github.multipaxos.table.store;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** PCollections calls none of these methods today, but may call any method of a sorted map. */
@SuppressWarnings("JdkObsolete") // the class under test is a SortedMap
class SortedEntriesTest {

  private final SortedMap<Integer, String> map =
      new SortedEntries<>(
          List.of(entry(3, "c"), entry(2, "b"), entry(1, "a")), Comparator.reverseOrder());

  @Test
  void hasItsEndsInTheOrderOfItsComparator() {
    assertThat(map.firstKey()).isEqualTo(3);
    assertThat(map.lastKey()).isEqualTo(1);
  }

  @Test
  void givesRangesThatIncludeTheirStartAndExcludeTheirEnd() {
    assertThat(map.headMap(2)).containsExactly(entry(3, "c"));
    assertThat(map.tailMap(2)).containsExactly(entry(2, "b"), entry(1, "a"));
    assertThat(map.subMap(3, 1)).containsExactly(entry(3, "c"), entry(2, "b"));
  }
}

package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class KeyIndexTest {

  private record Entry(long key, long page) {}

  private static boolean has(KeyIndex index, Entry entry) {
    return LongStream.of(index.pagesOf(entry.key)).anyMatch(it -> it == entry.page);
  }

  @Test
  void findsEachPageOfAKeyWhileItGrowsAndShrinks() {
    Random random = new Random(1);
    KeyIndex index = new KeyIndex();
    List<Entry> added = new ArrayList<>();
    long count = 0;

    for (int size : List.of(30_000, 200, 9_000, 0, 500)) {
      Collections.shuffle(added, random);
      List<Entry> removed = new ArrayList<>();
      while (added.size() > size) {
        removed.add(added.removeLast());
        index.remove(removed.getLast().key, removed.getLast().page);
      }
      for (; added.size() < size; count++) { // Each key comes back in later pages.
        added.add(new Entry(count % 7_000, (7L << 50) + count / 20 * 3 + random.nextInt(3)));
        index.add(added.getLast().key, added.getLast().page);
      }

      assertThat(added).allMatch(it -> has(index, it));
      assertThat(removed).noneMatch(it -> has(index, it));
    }
  }
}

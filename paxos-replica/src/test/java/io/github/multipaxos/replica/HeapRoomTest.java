package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.table.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapRoomTest {

  private static final long MIB = 1 << 20;

  private final List<Store.Size> tables = new ArrayList<>();
  private long others;
  private final HeapRoom room =
      new HeapRoom(() -> tables, 150 * MIB, () -> others + this.room.needed());

  /** Each row takes 100 bytes. */
  private long limitWith(int... rows) {
    tables.clear();
    IntStream.of(rows).forEach(it -> tables.add(new Store.Size("any", it, 0, 100L * it)));
    return room.reachedLimit(100L * IntStream.of(rows).sum());
  }

  @Test
  void leavesMoreRoomBesideOneLargeTableThanBesideSeveral() {
    assertThat(limitWith(1_040_000)).isZero();
    assertThat(limitWith(1 << 20)).isEqualTo(100 * MIB);
    assertThat(limitWith((1 << 20) - 1)).isZero();
    assertThat(limitWith(640_000, 640_000)).isZero();
    assertThat(limitWith(660_000, 660_000)).isEqualTo(124 * MIB);
  }

  @Test
  void countsTheOtherGroupsAndNoticesWhenTheyShrink() {
    others = 140 * MIB;
    assertThat(limitWith(100_000)).isEqualTo(9 * MIB);

    others = 0;
    assertThat(limitWith(100_000)).isZero();
  }
}

package io.github.multipaxos.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.wrapper.DiskTables;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The room that tables on disk keep free (rule BD5). All sizes are in MiB. */
class DiskRoomTest {

  private static final long LOG = 256;
  private static final long SLACK = 128;

  private final Volume volume = new Volume();

  @Test
  void keepsRoomForThreeSnapshotsTheLogAndACompaction() throws IOException {
    try (var small = new Tables(100, volume);
        var large = new Tables(4000, new Volume())) {
      assertThat(small.missing()).isEqualTo(300 + LOG + 100 + SLACK);
      assertThat(large.missing()).isEqualTo(12_000 + 1000 + 512 + SLACK);

      volume.free = small.missing() - 1;
      assertThat(small.missing()).isOne();
      volume.free += 2;
      assertThat(small.missing()).isZero();
    }
  }

  @Test
  void countsTwoKeptSnapshotsUpToThePresentSize() throws IOException {
    try (var tables = new Tables(100, volume)) {
      long withoutAny = tables.missing();

      assertThat(tables.missing(70, 20, 5)).isEqualTo(withoutAny - 90);
      assertThat(tables.missing(900, 900)).isEqualTo(withoutAny - 200);
    }
  }

  @Test
  void addsTheSnapshotsAndCompactionsOfTheOpenGroupsOnItsVolume() throws IOException {
    try (var tables = new Tables(100, volume)) {
      long alone = tables.missing();
      boolean compactAtOnce = Runtime.getRuntime().availableProcessors() > 1;
      try (var beside = new Tables(10, volume);
          var elsewhere = new Tables(10, new Volume())) {
        assertThat(beside.missing())
            .isEqualTo(elsewhere.missing() + 300 + (compactAtOnce ? 100 : 90));
        assertThat(tables.missing()).isEqualTo(alone + 30 + (compactAtOnce ? 10 : 0));
      }
      assertThat(tables.missing()).isEqualTo(alone);
    }
  }

  private record Tables(long size, Volume volume) implements DiskTables {
    long missing(long... kept) throws IOException {
      var snapshots = LongStream.of(kept).mapToObj(it -> new SnapshotId(1, it << 20, 0)).toList();
      return new DiskRoom(this, volume, LOG << 20).missingBytes(snapshots) >> 20;
    }

    @Override
    public long snapshotBytes() {
      return size << 20;
    }

    @Override
    public void maintain() {}

    @Override
    public Sweep beginSweep() {
      return () -> false;
    }

    @Override
    public void beginPurge() {}

    @Override
    public boolean purge() {
      return true;
    }

    @Override
    public void close() {
      DiskRoom.forget(this);
    }
  }

  private static final class Volume extends FileStore {
    long free;

    @Override
    public long getUsableSpace() {
      return free << 20;
    }

    @Override
    public String name() {
      throw new UnsupportedOperationException();
    }

    @Override
    public String type() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isReadOnly() {
      throw new UnsupportedOperationException();
    }

    @Override
    public long getTotalSpace() {
      throw new UnsupportedOperationException();
    }

    @Override
    public long getUnallocatedSpace() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public <V extends FileStoreAttributeView> V getFileStoreAttributeView(Class<V> type) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object getAttribute(String attribute) {
      throw new UnsupportedOperationException();
    }
  }
}

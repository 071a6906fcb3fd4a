package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Stands in for RocksDB, whose threads would make runs differ. Its trees are in the heap, but say
 * that they are on disk, so everything above them works as with {@code tables.store=disk}.
 */
final class ModelTrees implements TreeStore {

  @Override
  public Tree create(Keys order, KeyCodec codec) {
    return new OnDisk(new HeapTree(order), order, codec);
  }

  @Override
  public boolean isDue() {
    return false;
  }

  @Override
  public void afterCommit(List<Tree> live) {}

  @Override
  public void write(List<Tree> live) {}

  @Override
  public void check(List<Tree> live) {}

  @Override
  public void beginPurge() {}

  @Override
  public boolean purge() {
    return true;
  }

  @Override
  public long diskBytes() {
    return 0;
  }

  @Override
  public long pendingBytes() {
    return 0;
  }

  @Override
  public Duration stalled() {
    return Duration.ZERO;
  }

  @Override
  public void close() {}

  private record OnDisk(Tree rows, Keys order, KeyCodec codec) implements Tree {
    @Override
    public boolean isOnDisk() {
      return true;
    }

    @Override
    public Position find(Object key) {
      return rows.find(key);
    }

    @Override
    public void set(Position at, byte[] value) {
      rows.set(at, value);
    }

    @Override
    public void undo(Position at) {
      rows.undo(at);
    }

    @Override
    public Tree fork(KeyRange range) {
      return new OnDisk(rows.fork(range), order, codec);
    }

    @Override
    public Cursor scan(KeyRange range, boolean isDescending) {
      Cursor row = rows.scan(range, isDescending);
      return new Cursor() {
        @Override
        public boolean advance() {
          return row.advance();
        }

        @Override
        public Object key() {
          return codec.decode(codec.encode(row.key()), order.sortBytes(row.key()));
        }

        @Override
        public byte[] value() {
          return row.value();
        }
      };
    }

    @Override
    public int count(KeyRange range) {
      return rows.count(range);
    }

    @Override
    public Tree empty() {
      return new OnDisk(rows.empty(), order, codec);
    }

    @Override
    public Loader loader() {
      Loader loader = rows.loader();
      return new Loader() {
        @Override
        public void add(Object key, byte[] value) {
          loader.add(key, value);
        }

        @Override
        public Tree finish(Function<Object, RuntimeException> twice) {
          return new OnDisk(loader.finish(twice), order, codec);
        }
      };
    }
  }
}

package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.tree.KeyCodec;
import io.github.multipaxos.table.tree.Tree;
import io.github.multipaxos.table.tree.TreeStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Stands in for RocksDB, whose threads would make runs differ. Its trees are in the heap, but say
 * that they are on disk, so everything above them works as with {@code tables.store=disk}.
 */
public final class ModelTrees implements TreeStore {

  /** The replaced and removed values that a purge has yet to reach. Long ones have no secret. */
  private final List<byte[]> oldValues = new ArrayList<>();

  private int purgedValues;

  Stream<byte[]> oldValues() {
    return oldValues.stream();
  }

  @Override
  public Tree create(Keys order, KeyCodec codec) {
    return new OnDisk(new HeapTree(order), order, codec, oldValues);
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
  public void beginPurge() {
    purgedValues = oldValues.size();
  }

  @Override
  public boolean purge() {
    oldValues.subList(0, purgedValues).clear();
    purgedValues = 0;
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

  private record OnDisk(Tree rows, Keys order, KeyCodec codec, List<byte[]> oldValues)
      implements Tree {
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
      if (at.found() != null && at.found().length < 200) {
        oldValues.add(at.found());
      }
      rows.set(at, value);
    }

    @Override
    public void undo(Position at) {
      rows.undo(at);
    }

    @Override
    public Tree fork(KeyRange range) {
      return new OnDisk(rows.fork(range), order, codec, oldValues);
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
      return new OnDisk(rows.empty(), order, codec, oldValues);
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
          return new OnDisk(loader.finish(twice), order, codec, oldValues);
        }
      };
    }
  }
}

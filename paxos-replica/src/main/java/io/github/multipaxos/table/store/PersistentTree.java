package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.tree.Tree;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** A tree of PCollections, by sort bytes. */
final class PersistentTree implements Tree {

  private record Found(Object key, byte[] bytes, TreePMap<byte[], Map.Entry<Object, byte[]>> rows)
      implements Position {
    @Override
    public byte @Nullable [] found() {
      Map.Entry<Object, byte[]> row = rows.get(bytes);
      return row == null ? null : row.getValue();
    }
  }

  private final Keys keys;
  private TreePMap<byte[], Map.Entry<Object, byte[]>> rows =
      TreePMap.<byte[], Map.Entry<Object, byte[]>>empty(Arrays::compareUnsigned);

  PersistentTree(Keys keys) {
    this.keys = keys;
  }

  @Override
  public Position find(Object key) {
    return new Found(key, keys.sortBytes(key), rows);
  }

  @Override
  public void set(Position at, byte @Nullable [] value) {
    Found found = (Found) at;
    rows =
        value == null
            ? rows.minus(found.bytes)
            : rows.plus(found.bytes, Map.entry(found.key, value));
  }

  @Override
  public void undo(Position at) {
    rows = ((Found) at).rows;
  }

  @Override
  public PersistentTree fork(KeyRange range) {
    PersistentTree fork = new PersistentTree(keys);
    fork.rows = rows.tailMap(range.from()).headMap(range.to());
    return fork;
  }

  @Override
  public Cursor scan(KeyRange range, boolean isDescending) {
    var each =
        (isDescending ? fork(range).rows.descendingMap() : fork(range).rows).values().iterator();
    return new Cursor() {
      private Map.Entry<Object, byte[]> row = Map.entry("", new byte[0]);

      @Override
      public boolean advance() {
        boolean hasNext = each.hasNext();
        row = hasNext ? each.next() : row;
        return hasNext;
      }

      @Override
      public Object key() {
        return row.getKey();
      }

      @Override
      public byte[] value() {
        return row.getValue();
      }
    };
  }

  @Override
  public int count(KeyRange range) {
    return fork(range).rows.size();
  }

  @Override
  public Tree empty(Keys order) {
    return new PersistentTree(order);
  }

  @Override
  public Loader loader() {
    return new Loader() {
      private final Tree tree = empty(keys);
      private @Nullable Object repeated;

      @Override
      public void add(Object key, byte[] value) {
        Position at = tree.find(key);
        repeated = at.found() == null ? repeated : key;
        tree.set(at, value);
      }

      @Override
      public Tree finish(Function<Object, RuntimeException> twice) {
        if (repeated != null) {
          throw twice.apply(repeated);
        }
        return tree;
      }
    };
  }
}

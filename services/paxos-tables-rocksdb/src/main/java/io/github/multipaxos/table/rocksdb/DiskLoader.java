package io.github.multipaxos.table.rocksdb;

import io.github.multipaxos.table.heap.HeapTree;
import io.github.multipaxos.table.tree.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Fills a new tree (rule ST3). A small one stays in the heap. Otherwise the rows go straight into
 * files while their keys ascend, and after that into sorted batches.
 */
final class DiskLoader implements Tree.Loader {
  private static final int BATCHES_PER_FILE = 64;

  @SuppressWarnings("ArrayRecordComponent") // rows are never compared
  private record Row(byte[] sortBytes, Object key, byte[] value) {}

  private final DiskTree.Shape shape;
  private final RocksTrees store;
  private final List<Row> rows = new ArrayList<>();
  private long bytes;
  private boolean isAscending = true;
  private int batches;

  /** The sort bytes of the highest row that has left the heap. */
  private byte @Nullable [] highest;

  private @Nullable Object repeated;

  DiskLoader(DiskTree.Shape shape) {
    this.shape = shape;
    this.store = shape.store();
  }

  @Override
  public void add(Object key, byte[] value) {
    Row row = new Row(shape.order().sortBytes(key), key, value);
    rows.add(row);
    bytes += DiskTree.weight(row.sortBytes, value);
    if (bytes >= store.tuning.loadBytes()) {
      store.load(shape.number(), this::write);
    }
  }

  private boolean isHighest(Row row) {
    return highest == null || Arrays.compareUnsigned(highest, row.sortBytes) < 0;
  }

  private void write(Database db) throws RocksDBException, IOException {
    rows.sort((one, other) -> Arrays.compareUnsigned(one.sortBytes, other.sortBytes));
    isAscending &= rows.isEmpty() || isHighest(rows.get(0));
    if (!isAscending || ++batches % BATCHES_PER_FILE == 0) {
      db.ingest(shape.number());
    }
    try (WriteBatch batch = new WriteBatch()) {
      byte[] previous = null;
      for (Row row : rows) {
        byte[] key = StoredRow.keyOf(shape.number(), row.sortBytes);
        byte[] content = StoredRow.contentOf(shape.codec().encode(row.key), row.value);
        boolean isNew = isHighest(row);
        if (!isNew
            && (Arrays.equals(previous, key) || (!shape.codec().isDerived() && db.contains(key)))) {
          repeated = repeated == null ? row.key : repeated;
        } else if (isAscending) {
          db.fileOf(shape.number()).put(key, content);
        } else {
          batch.put(key, content);
        }
        previous = key;
        highest = isNew ? row.sortBytes : highest;
      }
      db.write(batch);
    }
    rows.clear();
    bytes = 0;
  }

  @Override
  public Tree finish(Function<Object, RuntimeException> twice) {
    Tree none = new HeapTree(shape.order());
    if (highest == null) {
      Tree.Loader few = none.loader();
      rows.forEach(it -> few.add(it.key, it.value));
      store.onChange(bytes);
      return new DiskTree(shape, null, few.finish(twice), bytes);
    }
    store.load(
        shape.number(),
        db -> {
          write(db);
          db.ingest(shape.number());
          db.flush(/* waits= */ true); // A file with rows of two trees would overlap the next ones.
        });
    if (repeated != null) {
      throw twice.apply(repeated);
    }
    return new DiskTree(shape, store.baseOfLoad(), none, 0);
  }
}

package io.github.multipaxos.replica.check;

import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.replica.types.ValueText;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.testkit.replay.SavedDetails.IndexSample;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells a unique index with a new name from one on other values, by what its function returns for
 * some rows of the saved test (rule RL7).
 */
final class IndexSamples {

  private static final int MAX_ROWS = 256;

  private final Store<?> store;
  private final Map<String, Set<Bytes>> rows = new HashMap<>();

  IndexSamples(Store<?> store) {
    this.store = store;
  }

  /** Notes some present rows, because the tables may be empty at the end of the test. */
  void collect(int commandVersion) {
    store
        .uniqueIndexes(commandVersion)
        .forEach(
            (table, indexes) -> {
              Set<Bytes> known = rows.computeIfAbsent(table, it -> new LinkedHashSet<>());
              if (!indexes.isEmpty() && known.size() < MAX_ROWS) {
                store.firstRows(table, MAX_ROWS).forEach(it -> known.add(Bytes.wrap(it)));
              }
            });
  }

  /** Forgets the rows so far, whose form a later release need not support. */
  void clear() {
    rows.clear();
  }

  List<IndexSample> samples(int commandVersion) {
    List<IndexSample> samples = new ArrayList<>();
    for (var table : store.uniqueIndexes(commandVersion).entrySet()) {
      for (String index : table.getValue()) {
        List<Bytes> used = new ArrayList<>();
        List<String> values = new ArrayList<>();
        for (Bytes row : rows.getOrDefault(table.getKey(), Set.of())) {
          Optional<String> value = valueOf(table.getKey(), index, row);
          if (value.isPresent()) {
            used.add(row);
            values.add(value.get());
          }
        }
        samples.add(new IndexSample(table.getKey(), index, used, values));
      }
    }
    return samples;
  }

  /** Describes the first row of a sample for which an index of the running code differs. */
  Optional<String> difference(IndexSample saved, String index) {
    for (int i = 0; i < saved.rows().size(); i++) {
      String before = saved.values().get(i);
      String now = valueOf(saved.table(), index, saved.rows().get(i)).orElse(before);
      if (!now.equals(before)) {
        return Optional.of(
            "%s has the value %s for a row for which %s had %s"
                .formatted(index, now, saved.index(), before));
      }
    }
    return Optional.empty();
  }

  /** Is empty if the code fails on the row, which the replay reports if it matters. */
  private Optional<String> valueOf(String table, String index, Bytes row) {
    try {
      return Optional.of(ValueText.quote(textOf(store.indexedValue(table, index, row.toArray()))));
    } catch (RuntimeException | ReflectiveOperationException e) {
      return Optional.empty();
    }
  }

  /** Leaves out the names in Java, which may change. */
  private static String textOf(@Nullable Object value) throws ReflectiveOperationException {
    if (value instanceof Enum<?> constant) {
      StoredName name =
          constant.getDeclaringClass().getField(constant.name()).getAnnotation(StoredName.class);
      return name == null ? constant.name() : name.value();
    } else if (value instanceof Record) {
      List<String> parts = new ArrayList<>();
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        parts.add(textOf(accessor.invoke(value)));
      }
      return parts.toString();
    }
    return value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
  }
}

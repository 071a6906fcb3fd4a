package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.testing.NavigableMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringSortedMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.Table;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import junit.framework.TestResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs Guava's suite for a NavigableMap, which also covers its ranges and all their views. */
@Tag("full")
class TableContractTest {

  record State(Table<String, String> texts) {}

  private static final Schema<State> SCHEMA = Store.schemaOf(State.class);

  /** A test uses few tables at once, and opening a database for each would take long. */
  private final List<Table<String, String>> tables =
      Stream.generate(() -> Stores.of(SCHEMA).state().texts()).limit(4).toList();

  private int created;

  /** A test of an iterator asks for hundreds of tables, of which a sample is on disk. */
  private Table<String, String> nextTable() {
    int number = created++;
    return number < tables.size() || number % 31 == 0
        ? tables.get(number % tables.size())
        : new Store<>(SCHEMA).state().texts();
  }

  @Test
  void aTableIsANavigableMap() {
    TestResult result = new TestResult();

    NavigableMapTestSuiteBuilder.using(
            new TestStringSortedMapGenerator() {
              @Override
              protected SortedMap<String, String> create(Map.Entry<String, String>[] entries) {
                Table<String, String> table = nextTable();
                table.clear();
                for (Map.Entry<String, String> entry : entries) {
                  table.put(entry.getKey(), entry.getValue());
                }
                return table;
              }
            })
        .named("Table")
        .withSetUp(() -> created = 0)
        .withFeatures(
            CollectionSize.ANY,
            MapFeature.GENERAL_PURPOSE,
            CollectionFeature.SUPPORTS_ITERATOR_REMOVE,
            CollectionFeature.KNOWN_ORDER)
        .createTestSuite()
        .run(result);

    assertThat(Collections.list(result.failures()).stream().limit(10)).isEmpty();
    assertThat(Collections.list(result.errors()).stream().limit(10)).isEmpty();
    assertThat(result.runCount()).isGreaterThan(10_000);
  }
}

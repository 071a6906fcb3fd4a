package io.github.multipaxos.table.store;

import io.github.multipaxos.client.port.RowRequest;
import io.github.multipaxos.client.port.RowRequest.Action;
import io.github.multipaxos.client.port.RowRequest.Format;
import io.github.multipaxos.client.port.RowSource.Page;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.PlainFormat;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.tree.Tree;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads one page from a version of a table, of some deadlines or of a cell (rule SV13). */
final class RowPages {
  private static final int MAX_ROWS = 1000;

  /** Time ends no page before this, or a busy member would answer a small request row by row. */
  private static final int MIN_TIMED_ROWS = 100;

  /** A page ends with the row that reaches this size, as it is stored or as it is shown. */
  private static final int MAX_BYTES = 256 << 10;

  /** A larger row is refused, because showing a row takes about ten times its size in the heap. */
  private static final long MAX_ROW_MEBIBYTES =
      Math.max(1, Math.min(64, (Runtime.getRuntime().maxMemory() >> 20) / 64));

  /** The length of a line of JSON without the name of its table, its key and its value. */
  private static final int LINE_BYTES = 29;

  private final String name;
  private final Rows rows;
  private final PlainFormat plain;
  private final RowRequest request;
  private final @Nullable IndexRows index;

  /** Prepares a request for the component with this present name. */
  RowPages(String name, Rows rows, PlainFormat plain, RowRequest request) {
    this.name = name;
    this.rows = rows;
    this.plain = plain;
    this.request = request;
    this.index = request.index() == null ? null : indexNamed(request.index());
  }

  private IndexRows indexNamed(String typed) {
    List<String> names = rows.indexes().stream().map(it -> it.function().rule().name()).toList();
    List<String> inStatus = names.stream().map(it -> rows.format().name() + "." + it).toList();
    int at = TypedNames.find(typed, names, inStatus);
    if (at < 0) {
      throw new IllegalArgumentException(
          names.isEmpty()
              ? name + " has no index; the list of tables shows which ones have one"
              : name + " has no such index; it has " + String.join(", ", names));
    } else if (rows.indexes().get(at).function().mayRevealSecrets()) {
      throw new IllegalArgumentException(
          "the rows of "
              + name
              + " have a @Masked component, which this index could reveal, because it is not made of components that are shown; use another index, or the keys of the table");
    }
    rows.indexes().get(at).requireComplete();
    return rows.indexes().get(at);
  }

  /** Refuses a request that gives a key to a component without keys. */
  static void requireNoKeys(String name, RowRequest request) {
    if (request.key() != null
        || request.index() != null
        || request.prefix() != null
        || request.from() != null
        || request.to() != null) {
      throw new IllegalArgumentException(
          name + " has a single value, and no keys or indexes; give only its name");
    }
  }

  private boolean hasKeys() {
    return rows.format().kind() != RowFormat.Kind.CELL;
  }

  private KeyRange range() {
    if (!hasKeys()) {
      requireNoKeys(name, request);
      return KeyRange.ALL;
    }
    KeyText keys =
        index == null
            ? new KeyText(rows.keys(), "a key of " + name, request.json())
            : new KeyText(
                index.function().values(),
                "a value of the index " + index.function().rule().name(),
                request.json());
    if (request.action() == Action.ROW) {
      if (request.key() == null) {
        throw new IllegalArgumentException("the key is missing; " + keys.expected());
      }
      return keys.only(request.key());
    }
    KeyRange range = bounds(keys);
    if (request.prefix() != null) {
      range = range.and(keys.startingWith(request.prefix(), "prefix"));
    }
    if (request.after() != null) {
      KeyRange last = KeyRange.startingWith(request.after());
      range = range.and(request.isDescending() ? last.below(false) : last.above(false));
    }
    return range;
  }

  private KeyRange bounds(KeyText keys) {
    KeyRange above =
        request.from() == null
            ? KeyRange.ALL
            : keys.startingWith(request.from(), "lower bound").above(true);
    KeyRange below =
        request.to() == null
            ? KeyRange.ALL
            : keys.startingWith(request.to(), "upper bound").below(false);
    if (Arrays.compareUnsigned(above.from(), below.to()) > 0) {
      throw new IllegalArgumentException(
          "'from' is above 'to'; swap them, because 'from' is the lower bound in both directions");
    }
    return above.and(below);
  }

  /**
   * Reads the page.
   *
   * @param isTimeUp ends a page that has some rows
   * @throws IllegalStateException if the first row is too large; a later one ends the page
   */
  Page read(long slot, BooleanSupplier isTimeUp) {
    KeyRange range = range();
    boolean isCount = request.action() == Action.COUNT;
    Tree tree = index == null ? rows.tree() : index.entries().tree();
    List<Map<String, @Nullable Object>> found = new ArrayList<>();
    if (isCount && !tree.isOnDisk()) {
      return page(found, tree.count(range), null, null, slot);
    } else if (isCount && index == null && range.isAll()) {
      return page(found, rows.size(), null, null, slot);
    }
    Tree.Cursor row =
        index != null && !isCount
            ? index
                .joinedWith(rows, JoinedIndex.Mode.COMPLETE)
                .scanUncounted(range, request.isDescending())
            : tree.scan(range, request.isDescending());
    int limit = Math.min(request.limit(), MAX_ROWS);
    long count = 0;
    long bytes = 0;
    byte[] previous = null;
    Object last = null;
    while (row.advance()) {
      if (!isCount) {
        byte[] key = rows.format().encodeKey(index == null ? row.key() : primaryKey(row));
        Map<String, @Nullable Object> shown = new LinkedHashMap<>();
        try {
          bytes += show(key, row.value(), shown);
        } catch (TooLarge e) {
          if (last == null) {
            throw new IllegalStateException(refusalOf(shown.get("key")), e);
          }
          return page(found, count, previous, sortBytesOf(last), slot);
        }
        found.add(shown);
        if (last == null && request.after() != null) {
          previous = sortBytesOf(row.key());
        }
      }
      count++;
      last = row.key();
      if ((count >= MIN_TIMED_ROWS && isTimeUp.getAsBoolean())
          || (!isCount && (count >= limit || bytes >= MAX_BYTES))) {
        return page(found, count, previous, row.advance() ? sortBytesOf(last) : null, slot);
      }
    }
    return page(found, count, previous, null, slot);
  }

  private static Object primaryKey(Tree.Cursor entry) {
    return JoinedIndex.keyOf(entry.key());
  }

  private byte[] sortBytesOf(Object key) {
    Keys order = index == null ? rows.keys() : index.entries().keys();
    if (!(key instanceof JoinedIndex.Entry stored)) {
      return order.sortBytes(key);
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(stored.valueBytes());
    bytes.writeBytes(rows.keys().sortBytes(stored.key()));
    return bytes.toByteArray();
  }

  /** Fills a row and returns its size. If that throws, the row may have its key. */
  private long show(byte[] key, byte[] value, Map<String, @Nullable Object> row) {
    RowSize stored = new RowSize();
    RowSize shown = new RowSize();
    row.put("table", name);
    shown.accept(LINE_BYTES + name.length());
    if (hasKeys()) {
      stored.accept(key.length);
      row.put(
          "key",
          Objects.requireNonNull(
              request.format() == Format.EXPORT
                  ? plain.key(key, shown)
                  : decoded(() -> plain.plainKey(rows.format().decodeKey(key), shown))));
    }
    stored.accept(value.length);
    row.put(
        "value",
        request.format() == Format.EXPORT
            ? plain.value(value, shown)
            : decoded(() -> plainValue(value, shown)));
    return Math.max(stored.bytes, shown.bytes);
  }

  private @Nullable Object plainValue(byte[] bytes, RowSize shown) {
    Object value = rows.format().decodeValue(bytes);
    if (hasDeadlines() && value instanceof Long millis) {
      return millis == Long.MAX_VALUE ? "parked" : Instant.ofEpochMilli(millis).toString();
    }
    return plain.plainValue(value, shown);
  }

  /** Runs code of the application, whose messages may quote a secret. */
  private @Nullable Object decoded(Supplier<@Nullable Object> part) {
    try {
      return part.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalStateException(
          "a constructor, an accessor or a converter fails for a row of "
              + name
              + "; leave out the format to see the row as it is stored");
    }
  }

  private boolean hasDeadlines() {
    return rows.format().kind() == RowFormat.Kind.DEADLINES;
  }

  private String refusalOf(@Nullable Object key) {
    return KeyText.rowOf(key)
        + " of "
        + name
        + " is too large to show: this member allows "
        + MAX_ROW_MEBIBYTES
        + " MiB for a row, because of the size of its heap. To see the row, run 'paxos backup', and"
        + " then 'paxos export' on that file. A scan can go on from any key beyond this one";
  }

  /** Adds up the parts of one row, and ends its reading when they are too large. */
  private static final class RowSize implements LongConsumer {
    private long bytes;

    @Override
    public void accept(long more) {
      bytes += more;
      if (bytes > MAX_ROW_MEBIBYTES << 20) {
        throw new TooLarge();
      }
    }
  }

  private static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private Page page(
      List<Map<String, @Nullable Object>> found,
      long count,
      byte @Nullable [] previous,
      byte @Nullable [] next,
      long slot) {
    List<List<String>> columns = new ArrayList<>();
    if (request.format() == Format.CSV) {
      columns.addAll(hasKeys() ? plain.keyColumns() : List.of());
      columns.addAll(plain.valueColumns());
    }
    return new Page(
        name, hasDeadlines(), plain.hasRecords(), columns, found, count, previous, next, slot);
  }
}

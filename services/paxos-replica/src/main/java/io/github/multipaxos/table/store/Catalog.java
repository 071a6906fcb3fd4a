package io.github.multipaxos.table.store;

import io.github.multipaxos.client.port.RowRequest;
import io.github.multipaxos.client.port.RowRequest.Format;
import io.github.multipaxos.client.port.RowSource.Page;
import io.github.multipaxos.codec.cbor.CborView;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.format.PlainFormat;
import io.github.multipaxos.table.format.RowFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds and describes the components of the application's state for people (rule SV13). It leaves
 * out the hidden tables, whose stored results may hold data that has been deleted since.
 *
 * <p>Its methods take a version between two calls, and return the work that any thread may do.
 */
public final class Catalog {
  private static final List<List<String>> TOKEN_COLUMNS = List.of(List.of("value"));

  private final List<Schema.Part> parts;
  private final Object[] owners;
  private final Journal journal;
  private final Access access;
  private final Map<String, PlainFormat> formats = new ConcurrentHashMap<>();

  /** Takes the components of the application, and the slots and token sources that own them. */
  Catalog(List<Schema.Part> parts, Object[] owners, Journal journal, Access access) {
    this.parts = parts;
    this.owners = owners;
    this.journal = journal;
    this.access = access;
  }

  private static String presentName(Schema.Part part) {
    return part.place().substring(part.place().lastIndexOf('.') + 1);
  }

  private PlainFormat plain(Rows rows) {
    return formats.computeIfAbsent(rows.format().name(), any -> rows.format().plain());
  }

  private Rows versionOf(Slot slot) {
    access.checkIntact();
    synchronized (journal) {
      return slot.live().fork();
    }
  }

  /** Returns what describes each component, in the order of their declaration. */
  public Supplier<List<Map<String, Object>>> describe() {
    List<Supplier<Map<String, Object>>> all = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      String name = presentName(parts.get(i));
      if (owners[i] instanceof Slot slot) {
        Rows rows = versionOf(slot);
        all.add(() -> describe(name, rows));
      } else {
        int rows = ((TokenSource) owners[i]).version().last() == 0 ? 0 : 1;
        Map<String, Object> tokens = head(name, "tokens", rows, 0);
        tokens.put("value", "Long");
        tokens.put("columns", TOKEN_COLUMNS);
        all.add(() -> tokens);
      }
    }
    return () -> all.stream().map(Supplier::get).toList();
  }

  private static Map<String, Object> head(String name, String kind, long rows, long bytes) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", name);
    json.put("kind", kind);
    json.put("rows", rows);
    json.put("bytes", bytes);
    return json;
  }

  private Map<String, Object> describe(String name, Rows rows) {
    String kind =
        switch (rows.format().kind()) {
          case TABLE -> "table";
          case CELL -> "cell";
          case DEADLINES -> "timers";
        };
    Map<String, Object> json = head(name, kind, rows.size(), rows.heapBytes());
    if (rows.format().kind() != RowFormat.Kind.CELL) {
      json.put("key", plain(rows).keyType());
      json.put("keyForm", KeyText.formOf(rows.keys()));
    }
    json.put("value", plain(rows).valueType());
    json.put("columns", plain(rows).valueColumns());
    if (!rows.indexes().isEmpty()) {
      json.put("indexes", rows.indexes().stream().map(Catalog::describe).toList());
    }
    return json;
  }

  private static Map<String, Object> describe(IndexRows index) {
    IndexFunction function = index.function();
    Map<String, Object> json =
        head(function.rule().name(), "index", index.entries().size(), index.heapBytes());
    json.put("key", KeyText.typeOf(function.values()));
    json.put("keyForm", KeyText.formOf(function.values()));
    return json;
  }

  /**
   * Returns what reads a page, and ends it early once its argument is true. That throws an {@link
   * IllegalArgumentException} for a wrong name or key.
   */
  public Function<BooleanSupplier, Page> read(RowRequest request, long slot) {
    List<String> names = parts.stream().map(Catalog::presentName).toList();
    int at =
        TypedNames.find(request.table(), names, parts.stream().map(Schema.Part::name).toList());
    if (at < 0) {
      return isTimeUp -> {
        throw new IllegalArgumentException(
            "there is no such table; the state has " + String.join(", ", names));
      };
    } else if (parts.get(at).isSecret()) {
      return isTimeUp -> {
        throw new IllegalArgumentException(
            names.get(at)
                + " is @Masked as a whole, so no member shows it; only a backup has its rows");
      };
    } else if (owners[at] instanceof TokenSource source) {
      long last = source.version().last();
      return isTimeUp -> tokens(names.get(at), last, request, slot);
    }
    Rows rows = versionOf((Slot) owners[at]);
    return isTimeUp -> {
      Page page = new RowPages(names.get(at), rows, plain(rows), request).read(slot, isTimeUp);
      access.checkIntact();
      return page;
    };
  }

  private static Page tokens(String name, long last, RowRequest request, long slot) {
    RowPages.requireNoKeys(name, request);
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("table", name);
    row.put("value", request.format() == Format.EXPORT ? CborView.formOf(last) : last);
    boolean isShown = last != 0 && request.action() != RowRequest.Action.COUNT;
    return new Page(
        name,
        false,
        false,
        request.format() == Format.CSV ? TOKEN_COLUMNS : List.of(),
        isShown ? List.of(row) : List.of(),
        last == 0 ? 0 : 1,
        null,
        null,
        slot);
  }
}

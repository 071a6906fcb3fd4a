package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.RowFormat.Kind;
import io.github.multipaxos.table.format.StoredRows;
import java.util.LinkedHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A table, stored as a map; deadlines, stored as {@link TimersType timers}; or a cell, stored as an
 * optional. So a {@code TableMachine} reads the snapshot of a {@code RecordMachine} (rule TB9).
 */
final class RowsType implements StoredType {

  private final RowCodec codec;
  private final boolean isSecret;
  private final StoredRows empty;

  /** The type that a RecordMachine has in this place, which gives the names. */
  private final StoredType plain;

  /**
   * The rows of a snapshot.
   *
   * @param uses receives the uses of the rows when they are written; null if none matter
   */
  private record Captured(StoredRows rows, @Nullable ValuePath uses) {}

  RowsType(RowCodec codec, Function<RowFormat, StoredRows> store, boolean isSecret) {
    this.isSecret = isSecret;
    this.codec = codec;
    this.empty = store.apply(codec);
    this.plain =
        codec.kind() == Kind.CELL
            ? codec.value()
            : new MapType(
                new Element(codec.key(), Element.Nulls.NEVER),
                new Element(codec.value(), Element.Nulls.NEVER),
                KeyOrder.INSERTED,
                LinkedHashMap::new,
                /* isReadOnly= */ true);
  }

  StoredRows emptyRows() {
    return empty;
  }

  /** Takes constant time. Like any collection, it is captured as an array that may be empty. */
  @Override
  public Object capture(Object value, ValuePath path) {
    StoredRows rows = ((StoredRows.Holder) value).storedRows();
    return rows.size() == 0 ? new Object[0] : new Object[] {new Captured(rows, path.forUses())};
  }

  @Override
  public void write(Object captured, CborWriter out) {
    Captured version = (Captured) ((Object[]) captured)[0];
    ValuePath uses = version.uses();
    BiConsumer<byte[], byte[]> row =
        (key, bytes) -> {
          if (uses != null) {
            codec.key().capture(codec.decodeKey(key), uses);
            codec.value().capture(codec.decodeValue(bytes), uses);
          }
          out.writeEncoded(key);
          out.writeEncoded(bytes);
        };
    if (codec.kind() == Kind.CELL) {
      version.rows().forEach(row);
    } else {
      out.startMap(version.rows().size());
      version.rows().forEach(row);
      out.end();
    }
  }

  /** Encodes each row again, so that its bytes do not depend on the release that wrote them. */
  @Override
  public Object read(CborReader in) {
    StoredRows.Loader rows = empty.loader();
    if (codec.kind() == Kind.CELL) {
      try {
        rows.add(StoredRows.CELL_KEY, codec.encodeValue(present(codec.value(), in)));
      } catch (IllegalArgumentException e) {
        throw unreadable(e, " (in " + codec.place() + ")");
      }
    } else {
      for (int left = in.startMap(); left > 0; left--) {
        Object key = present(codec.key(), in);
        try {
          rows.add(key, codec.encodeValue(present(codec.value(), in)));
        } catch (IllegalArgumentException e) {
          throw unreadable(e, inRow(key));
        }
      }
      in.end();
    }
    return rows.build(key -> in.path().error(KeyOrder.SAME_KEYS + inRow(key))).asComponent();
  }

  /** The status shows the message, so only the cause may quote a row that has secrets. */
  private IllegalArgumentException unreadable(IllegalArgumentException failure, String where) {
    String message = String.valueOf(failure.getMessage());
    Throwable cause = failure.getCause();
    String quoted = cause == null ? null : cause.getMessage();
    if (quoted != null && !quoted.isEmpty() && (isSecret || Secrets.areIn(codec.value()))) {
      message = message.replace(quoted, Secrets.MASK);
    }
    return new IllegalArgumentException(message + where, failure);
  }

  private String inRow(Object key) {
    String shown = isSecret ? Secrets.MASK : Difference.text(key);
    return " (in the row " + shown + " of " + codec.place() + ")";
  }

  private static Object present(StoredType type, CborReader in) {
    if (in.skipNull()) {
      throw in.path()
          .error(
              "a table has no nulls; remove them with a command of the RecordMachine, and take"
                  + " another backup");
    }
    return type.read(in);
  }

  @Override
  public Object empty() {
    return empty.asComponent();
  }

  @Override
  public String sets() {
    return plain.sets();
  }

  @Override
  public String form() {
    String kind =
        switch (codec.kind()) {
          case TABLE -> "Table";
          case CELL -> "Cell";
          case DEADLINES -> "Deadlines";
        };
    return TypeNames.form(kind, codec.value());
  }

  @Override
  public String describe(TypeNames names) {
    if (codec.kind() != Kind.CELL) {
      names.addOrder(TypeGraph.ORDER, TypeNames.word(codec.name()), codec.key(), codec.keys());
    }
    return plain.describe(names);
  }

  @Override
  public boolean visitParts(Object value, Parts parts) {
    StoredRows rows = ((StoredRows.Holder) value).storedRows();
    if (codec.kind() != Kind.CELL) {
      return parts.visit(null, plain, rows.asTable());
    }
    byte[] bytes = rows.bytesOf(StoredRows.CELL_KEY);
    return parts.visit(null, plain, bytes == null ? null : codec.decodeValue(bytes));
  }
}

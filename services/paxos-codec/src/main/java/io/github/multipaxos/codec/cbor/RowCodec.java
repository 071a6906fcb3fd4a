package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.PlainFormat;
import io.github.multipaxos.table.format.RowFormat;
import io.github.multipaxos.table.format.StoredRows;
import io.github.multipaxos.wrapper.LossyCodec;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the keys and values of a table like the components of a command (rule TB2).
 *
 * @param owner the record of the state, for errors
 * @param place that record and the component, for errors
 * @param key the stored form of the keys; for a cell it is not used
 */
record RowCodec(
    Kind kind,
    String name,
    Class<?> owner,
    String place,
    Keys keys,
    StoredType key,
    StoredType value)
    implements RowFormat {

  /** In a snapshot, a row lies within the array of the state's name, its record and the table. */
  private static final int DEPTH_IN_SNAPSHOT = 3;

  private static final int USUAL_BYTES = 48;
  private static final byte[] NO_BYTES = {};
  private static final Set<Class<?>> PLAIN =
      Set.of(
          Long.class,
          Integer.class,
          Boolean.class,
          String.class,
          byte[].class,
          Bytes.class,
          UUID.class,
          Instant.class,
          LocalDate.class);

  @Override
  public byte[] encodeKey(Object live) {
    byte[] direct = kind == Kind.CELL ? NO_BYTES : encodeDirectly(key, live);
    return direct != null ? direct : encode(key, live, path());
  }

  @Override
  public byte[] encodeNewKey(Object live) {
    byte[] direct = kind == Kind.CELL ? NO_BYTES : encodeDirectly(key, live);
    if (direct != null) {
      return direct;
    }
    ValuePath given = pathOfPut();
    byte[] bytes = encode(key, live, given);
    given.requireUnmasked();
    if (!isPlain(key)
        && flatCopyOf(key, live) == null
        && keys.compare(live, decode(key, bytes)) != 0) {
      throw changedByRestore("key");
    }
    return bytes;
  }

  @Override
  public byte[] encodeValue(Object live, BiConsumer<byte[], Object> onCopy) {
    byte[] direct = encodeDirectly(value, live);
    if (direct != null) {
      return direct;
    }
    ValuePath given = pathOfPut();
    CborWriter out = new CborWriter(given, USUAL_BYTES);
    value.encode(live, out);
    given.requireUnmasked();
    byte[] bytes = out.finish();
    Object kept = flatCopyOf(value, live);
    if (kept != null) {
      onCopy.accept(bytes, kept);
      return bytes;
    } else if (isPlain(value)) {
      return bytes;
    }
    Object decoded = decode(value, bytes);
    if (!Arrays.equals(hashed(bytes), encode(value, decoded, path()))) {
      throw changedByRestore("value");
    }
    onCopy.accept(bytes, decoded);
    return bytes;
  }

  @Override
  public byte[] hashed(byte[] bytes) {
    return value instanceof ScalarType || isImmutable() ? bytes : OrderMarks.sorted(bytes);
  }

  @Override
  public PlainFormat plain() {
    return new PresentRows(key, value);
  }

  @Override
  public boolean isImmutable() {
    return value.isImmutable();
  }

  @Override
  public Object decodeKey(byte[] bytes) {
    return kind == Kind.CELL ? StoredRows.CELL_KEY : decodeStored(key, bytes);
  }

  @Override
  public Object decodeValue(byte[] bytes) {
    return decodeStored(value, bytes);
  }

  private Object decodeStored(StoredType type, byte[] bytes) {
    Object direct =
        type instanceof ScalarType<?> scalar ? ScalarRows.decode(scalar.type(), bytes) : null;
    return direct != null ? direct : decode(type, bytes);
  }

  private static byte @Nullable [] encodeDirectly(StoredType type, Object live) {
    return type instanceof ScalarType<?> scalar ? ScalarRows.encode(scalar.type(), live) : null;
  }

  private static @Nullable Object flatCopyOf(StoredType type, Object live) {
    return type instanceof RecordType record ? record.flatCopyOf(live) : null;
  }

  /** Returns whether every value is known to come back. Not every URI does, for example. */
  static boolean isPlain(StoredType type) {
    return type instanceof EnumType
        || (type instanceof ScalarType<?> scalar && PLAIN.contains(scalar.type()));
  }

  private IllegalArgumentException changedByRestore(String what) {
    return path()
        .error(
            "a restart would change this "
                + what
                + ", because a constructor or a converter alters what it reads; let it keep every"
                + " value that it has produced");
  }

  private static byte[] encode(StoredType type, Object live, ValuePath path) {
    CborWriter out = new CborWriter(path, USUAL_BYTES);
    type.encode(live, out);
    return out.finish();
  }

  private Object decode(StoredType type, byte[] bytes) {
    return type.read(new CborReader(bytes, path()));
  }

  private ValuePath pathOfPut() {
    return LossyCodec.isOn()
        ? path()
        : path().inOrder(ValuePath.Order.MARKED).checkingAccessors(true);
  }

  private ValuePath path() {
    ValuePath path = new ValuePath("store a row of", owner);
    path.moveTo(place);
    for (int i = 0; i < DEPTH_IN_SNAPSHOT; i++) {
      path.enter();
    }
    return path;
  }
}

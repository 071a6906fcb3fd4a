package io.github.multipaxos.codec.cbor;

import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.node.state.names.TypeGraph;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link CborCodec} and {@link CborSnapshots} have written without the classes of the
 * application, for tools such as {@code paxos export}. The {@linkplain CborCodec#names names} take
 * the place of the classes.
 *
 * <p>A value becomes maps, lists, strings, finite numbers, booleans and nulls, which any writer of
 * JSON takes. What JSON would round or confuse becomes a map with a key that begins with a dollar
 * sign: {@code $type}, {@code $value}, {@code $integer}, {@code $decimal}, {@code $float}, {@code
 * $bytes}, or {@code $map}. A name or key of the application that begins with that sign gets a
 * second one. A string may have half of a surrogate pair, as it was stored. The page
 * docs/reference/dump-and-export.md lists all forms.
 *
 * <p>Instances are immutable and thread-safe.
 */
public final class CborView {

  private final TypeGraph types;
  private final boolean hasTables;

  private CborView(Set<String> names) {
    this.types = new TypeGraph(names);
    this.hasTables = names.contains(TypeGraph.TABLES);
  }

  /**
   * Returns the view of the types with these names. With no names, or those of another codec, it
   * shows the bare CBOR, in which an {@code Instant} is two numbers and a {@code UUID} is bytes.
   */
  public static CborView of(Set<String> names) {
    return new CborView(names);
  }

  /** Returns whether the names are those of {@link CborCodec}. */
  public boolean hasTypes() {
    return !types.root().equals(TypeGraph.ANY);
  }

  /**
   * Reads the remaining bytes as one command, and leaves the position of the buffer as it is.
   *
   * @throws IllegalArgumentException if the bytes are damaged or do not fit the names
   */
  public Map<String, @Nullable Object> read(ByteBuffer command) {
    CborReader in = new CborReader(command, path());
    Map<String, @Nullable Object> value =
        new PlainValues(types).variant(types.type(types.root()), in);
    in.finish();
    return value;
  }

  /**
   * Reads a state and no byte after it, and passes on one row at a time. It needs memory only for
   * the largest row.
   *
   * <p>A row has the name of its component as {@code table}, and a {@code value}. The entry of a
   * map also has a {@code key}, and the element of a list or set an {@code index}. Records around
   * collections are split too, and dots join the names of their components. An empty table,
   * collection, {@code Optional} or {@code Cell} has no rows, and neither do unused {@code Tokens}.
   * An empty array, or a {@code Cell} with an empty collection, has one row with an empty value.
   *
   * @throws IOException if the stream fails, or its bytes are damaged or do not fit the names
   */
  public void readRows(InputStream state, Consumer<Map<String, @Nullable Object>> rows)
      throws IOException {
    try {
      new PlainRows(types, hasTables, new CborReader(state, path()), rows).readState();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Returns the form of a number or of a {@code byte[]}, for a tool that shows other data beside
   * these values.
   */
  public static Object formOf(Object scalar) {
    return PlainValues.plain(scalar);
  }

  private static ValuePath path() {
    return new ValuePath("read a stored", Object.class).forState();
  }
}

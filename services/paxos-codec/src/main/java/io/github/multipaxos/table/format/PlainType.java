package io.github.multipaxos.table.format;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of one Java type to plain JSON and back, as {@code
 * docs/reference/plain-json.md} describes it. Thread-safe.
 *
 * <p>JSON is given as a tree of maps with texts as keys, lists, texts, booleans, nulls and numbers.
 * A number stands for exactly what its {@code toString()} says.
 */
public interface PlainType {

  /**
   * The field that names the record or enum to which a value of a sealed interface belongs.
   * Generators of clients drop its first character, so the rest is a word that no component can
   * have.
   */
  String TYPE_FIELD = "@class";

  /**
   * Returns the tree of a value, which may have a null anywhere. Its numbers are finite. A {@code
   * BigInteger} and a {@code BigDecimal} are texts.
   *
   * @throws IllegalArgumentException if an accessor or a converter fails, or the value contains
   *     itself
   */
  @Nullable Object toPlain(@Nullable Object value);

  /**
   * Returns a tree whose collections convert each element only when it is read, and may fail then.
   * The value of a field may be a {@code Supplier} of it.
   */
  @Nullable Object toLazyPlain(@Nullable Object value);

  /**
   * Returns the value of a tree, which has nulls only where a command may have them.
   *
   * @throws IllegalArgumentException if the tree is not exactly a value of this type. The message
   *     begins with a path such as {@code $.items[2].price}. It is meant for the sender and not for
   *     a log, because it may have the start of a map's key, or the words of a constructor.
   */
  @Nullable Object fromPlain(@Nullable Object tree);

  /** Returns the JSON Schema of the trees, and adds the named schemas to which it refers. */
  Map<String, Object> schema(PlainSchemas named);

  /** Does the same for a result, which may be null whatever its type says. */
  Map<String, Object> schemaOfResult(PlainSchemas named);

  /** Returns a tree that fits the schema. A constructor or a converter may still refuse it. */
  @Nullable Object example();
}

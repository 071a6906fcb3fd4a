package io.github.multipaxos.table.index;

import io.github.multipaxos.table.format.DeclaredIndex;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of a table by a function of their values. The library keeps it up to date. It is
 * not stored: each replica builds it when it starts, so a release may add it to a table that has
 * rows. Immutable.
 *
 * <pre>{@code
 * static final Index<User, String> MAIL = Index.of("mail", String.class, User::mail);
 *
 * Users() { declareIndex(State::users, MAIL); }
 *
 * // in apply or in a read:
 * state().users().by(MAIL, "ann@example.org").firstEntry();
 * }</pre>
 *
 * <p>If commands use the index, or if it is unique, its function is a part of {@code apply}. To
 * change such a function, declare a second index, and switch to it with a command version.
 *
 * <p>A row has at most one entry in an index. Each index makes the start of a replica longer, and
 * counts towards the size of the tables. If only reads use an index, you may change its function
 * freely.
 *
 * <p>If the indexed value is a record, its components may be null. A null sorts first, and {@code
 * by} finds it.
 *
 * <p>If the function throws an exception, the row is stored all the same, because a member without
 * the index would store it too. Each read of the index then throws an {@link
 * IllegalStateException}, and the status warns {@code UNSAFE_STATE}, until commands have corrected
 * or removed the {@linkplain io.github.multipaxos.table.Table#unindexed unindexed} rows.
 *
 * @param <V> the type of the table's values
 * @param <I> the type of the indexed values
 */
public interface Index<V, I> {

  /**
   * Creates an index that allows duplicates.
   *
   * @param name names the index in messages and in the status. It has 1 to 64 ASCII letters,
   *     digits, {@code _}, {@code .} and {@code -}
   * @param type any class that can be the key of a {@link io.github.multipaxos.table.Table}
   * @param function returns the indexed value of a row, or null to leave the row out. It must
   *     depend only on its argument, or the index can lack rows or show them under an outdated
   *     value. Once a replica has noticed two results for a row, its queries of the index fail
   *     until it restarts, and it stops at a command that relies on the index
   */
  static <V, I> Index<V, I> of(
      String name, Class<I> type, Function<V, ? extends @Nullable I> function) {
    return DeclaredIndex.of(name, type, function);
  }

  /**
   * Returns this index as {@linkplain #uniqueWhen unique} in every command version. Use it only for
   * a new table, because replicas also run old commands again, and must not refuse those.
   *
   * <p>Before this call, a lambda needs the type of its parameter, as in {@code (User it) ->
   * it.mail()}.
   */
  Index<V, I> unique();

  /**
   * Returns this index as unique in some command versions. There, a put that would give a row the
   * indexed value of another row changes nothing, and throws a {@code RefusedException} with the
   * code {@link io.github.multipaxos.ErrorCodes#DUPLICATE}. An exception of the function then fails
   * the put too. Earlier duplicates stay, and can be updated. Two null components are equal, so to
   * exempt such a row, let the function return null.
   *
   * <p>Each put is checked at once, so to swap the values of two rows, remove one of the rows
   * first. The warning {@code OLD_DUPLICATES} counts the earlier duplicates. If a unit test calls
   * {@code apply} without a cluster, the newest command version counts.
   *
   * <p>Ending the uniqueness needs a command version too, as in {@code version -> version == 2}.
   * The index must then stay declared while a log has commands that it has refused. An erasure
   * removes those from all members.
   *
   * @param versions gets the {@linkplain io.github.multipaxos.Moment#commandVersion() command
   *     version} of the call, as in {@code version -> version >= 2}
   */
  Index<V, I> uniqueWhen(IntPredicate versions);

  /** Returns the name. */
  @Override
  String toString();
}

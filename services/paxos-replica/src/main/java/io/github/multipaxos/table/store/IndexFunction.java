package io.github.multipaxos.table.store;

import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.failure.LargeStack;
import io.github.multipaxos.failure.Overflows;
import io.github.multipaxos.table.format.IndexRule;
import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.PlainFormat;
import io.github.multipaxos.table.format.RowFormat;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the code of one declared index, and decides what a throw or a second result means (rules
 * IX2, IX4 and IX7).
 */
final class IndexFunction {

  /** Takes the place of the indexed value of a row for which the function throws. */
  record Failed(RuntimeException exception) {}

  /** The causes of an exception can form a circle. */
  private static final int MAX_CAUSES = 20;

  /** One in so many updates that keep the indexed value looks whether the entry is there. */
  private static final int UPDATES_PER_CHECK = 64;

  private final IndexRule rule;
  private final String description;
  private final Keys values;
  private final Keys valuesWithoutNulls;
  private final Schema.Part table;
  private final Access access;
  private final IntSupplier commandVersion;

  /** Null if the rows have no secrets. */
  private final @Nullable IndexSources sources;

  private volatile @Nullable Throwable lastFailure;
  private volatile boolean isUnreliable;
  private volatile boolean mayHaveStaleEntries;
  private boolean checksEveryUpdate;
  private int updates;

  final IndexUse use = new IndexUse();

  /** The entries with which the search for stale ones goes on. Only the writer uses it. */
  KeyRange unswept = KeyRange.ALL;

  IndexFunction(
      IndexRule rule,
      String description,
      Keys values,
      PlainFormat rows,
      Schema.Part table,
      Access access,
      IntSupplier commandVersion) {
    this.values = values.forIndex(/* takesNulls= */ true);
    this.valuesWithoutNulls = values.forIndex(/* takesNulls= */ false);
    this.sources = rows.hasSecrets() ? new IndexSources(rows, this.values) : null;
    this.table = table;
    this.rule = rule;
    this.description = description;
    this.access = access;
    this.commandVersion = commandVersion;
  }

  IndexRule rule() {
    return rule;
  }

  /** Returns the order of the indexed values. */
  Keys values() {
    return values;
  }

  /** Returns the same order for a call below level 15, to which it refuses a null component. */
  Keys valuesWithoutNulls() {
    return valuesWithoutNulls;
  }

  boolean isLossless() {
    return access.isLossless();
  }

  /**
   * Returns what a read throws while the function fails for a row. Only the cause has its key,
   * because a remote client gets the message.
   */
  IllegalStateException lacks(Object key) {
    return new IllegalStateException(
        this
            + " cannot be read, because its function throws for a row. Let a command correct or"
            + " remove each row that unindexed(…) lists, or repair the function from a new command version on. The cause of this"
            + " exception names the first row, but only on the member",
        new IllegalStateException("the function throws for " + KeyText.rowOf(table.shown(key))));
  }

  /**
   * Throws if the function is known to have given two results. Only this member may know that, so
   * it must not decide the outcome of a command, and stops the member instead.
   */
  void requireReliable() {
    if (isUnreliable && access.isWriter()) {
      throw access.fail(describeTwoResults(), null);
    } else if (isUnreliable) {
      throw new IllegalStateException(describeTwoResults());
    }
  }

  /** Returns whether the entries, their order or their number may depend on a secret. */
  boolean mayRevealSecrets() {
    return sources != null && !sources.areShown();
  }

  @Nullable Throwable lastFailure() {
    return lastFailure;
  }

  /** Returns whether the index has a condition that no version up to the present one meets. */
  boolean isNeverUnique() {
    IntPredicate versions = rule.uniqueness();
    return versions != null
        && !isUniqueNow()
        && IntStream.range(1, commandVersion.getAsInt()).noneMatch(versions);
  }

  boolean isUniqueNow() {
    IntPredicate versions = rule.uniqueness();
    return versions != null && versions.test(commandVersion.getAsInt());
  }

  /**
   * Returns the indexed value of a row, null if it has none, or {@link Failed}.
   *
   * @param decoded the value if it is at hand and immutable
   * @param hasPassed whether the function has returned for these bytes, perhaps as compiled code
   */
  @Nullable Object valueOf(byte[] bytes, @Nullable Object decoded, Place table, boolean hasPassed) {
    try {
      return run(bytes, decoded, table);
    } catch (Throwable e) { // Kotlin throws checked ones too.
      Overflows.passOn(e);
      if (overflowIn(e) == null) {
        return failed(e);
      }
      access.requireSecondRun();
      return onLargeStack(bytes, table, hasPassed);
    }
  }

  private @Nullable Object run(byte[] bytes, @Nullable Object decoded, Place table) {
    access.indexing = Thread.currentThread();
    try {
      Object row = decoded == null ? table.decode(bytes) : decoded;
      Object value = rule.function().apply(row);
      if (sources != null && row != null) {
        sources.note(row, value);
      }
      return value == null ? null : values.checked(value);
    } finally {
      access.indexing = null; // A call could overflow the stack here.
    }
  }

  @SuppressWarnings("NullAway") // a null is passed through
  private @Nullable Object onLargeStack(byte[] bytes, Place table, boolean hasPassed) {
    try {
      LargeStack.Maker again = () -> run(bytes, null, table);
      return hasPassed
          ? LargeStack.repeat(again, new StackOverflowError())
          : LargeStack.likeACall(again);
    } catch (Throwable e) {
      return failed(
          overflowIn(e) == null
              ? e
              : new IllegalArgumentException(
                  "the function of "
                      + this
                      + " overflows the stack; limit its input or its recursion"));
    }
  }

  /**
   * Returns the indexed value of a row that has an entry, or null if it has none now. Any thread
   * may call it.
   */
  @Nullable Object valueAgain(byte[] bytes, RowFormat format) {
    LargeStack.Maker again = () -> values.checked(rule.function().apply(format.decodeValue(bytes)));
    try {
      return again.make();
    } catch (Throwable first) {
      Overflows.passOn(first);
      if (overflowIn(first) == null) {
        return null;
      }
    }
    try {
      return LargeStack.repeat(again, new StackOverflowError());
    } catch (Throwable second) {
      throw access.fail(
          "the function of " + this + " fails for a row that it has indexed; raise tables.stack",
          second);
    }
  }

  private Failed failed(Throwable thrown) {
    lastFailure = thrown;
    if (sources != null) {
      sources.noteFailure();
    }
    return new Failed(
        thrown instanceof RuntimeException unchecked
            ? unchecked
            : new IllegalArgumentException("the function of " + this + " fails", thrown));
  }

  /**
   * Returns the overflow among the causes, and stops the member for any other error of the process.
   */
  private @Nullable Throwable overflowIn(Throwable thrown) {
    Throwable innermost = null;
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      innermost =
          cause instanceof VirtualMachineError || cause instanceof LinkageError ? cause : innermost;
      cause = cause.getCause();
    }
    if (innermost == null || innermost instanceof StackOverflowError) {
      return innermost;
    }
    throw access.fail(
        "the function of "
            + this
            + " has failed with "
            + innermost
            + "; repair that, or run the previous release",
        thrown);
  }

  /** Notes that an entry is not where the function now says. Any thread may call it. */
  void onTwoResults() {
    mayHaveStaleEntries = true;
    isUnreliable = true;
  }

  /** Notes a change of a row without an indexed value, whose entry could stay behind unnoticed. */
  void onChangeWithoutEntry() {
    if (!mayHaveStaleEntries) {
      mayHaveStaleEntries = true;
    }
  }

  /** Returns whether the function is known to have given two results for a row. */
  boolean isUnreliable() {
    return isUnreliable;
  }

  boolean mayHaveStaleEntries() {
    return mayHaveStaleEntries;
  }

  void checkEveryUpdate() {
    checksEveryUpdate = true;
  }

  /** Counts an update that keeps the indexed value, and returns whether to look for its entry. */
  boolean checksThisUpdate() {
    return updates++ % UPDATES_PER_CHECK == 0 || checksEveryUpdate || isUnreliable;
  }

  String describeTwoResults() {
    return "the function of "
        + this
        + " has given two results for the same row, so the index may lack rows, and cannot be read until a restart; let it depend only on its argument, and not on a clock, a random number or a field";
  }

  @Override
  public String toString() {
    return description;
  }
}

package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.format.RowFormat;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The version of a query. It throws once that query has ended, which ends its scans (rule SV5). */
record EndingPlace(Rows kept, BooleanSupplier hasEnded) implements Place {

  @Override
  public void checkOpen() {
    if (hasEnded.getAsBoolean()) {
      throw new IllegalStateException(
          "the query that got this state has ended or timed out; to keep a table, return it from the query");
    }
  }

  @Override
  public Rows rows() {
    checkOpen();
    return kept;
  }

  @Override
  public RowFormat format() {
    return kept.format();
  }

  @Override
  public Keys keys() {
    return kept.keys();
  }

  @Override
  public byte @Nullable [] bytesOf(Object key) {
    return rows().bytesOf(key);
  }
}

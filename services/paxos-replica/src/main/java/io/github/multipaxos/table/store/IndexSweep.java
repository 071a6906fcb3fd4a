package io.github.multipaxos.table.store;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.wrapper.DiskTables;
import java.util.List;

/**
 * One pass over all entries of all indexes, which removes the stale ones (rule IX7). It trusts no
 * function, because a second result can go unnoticed.
 */
final class IndexSweep implements DiskTables.Sweep {

  private static final int ENTRIES_PER_STEP = 32;

  private final List<Slot> slots;
  private final Journal journal;
  private int table;
  private int index;
  private KeyRange unswept = KeyRange.ALL;

  IndexSweep(List<Slot> slots, Journal journal) {
    this.slots = slots;
    this.journal = journal;
  }

  @Override
  public boolean step() {
    while (table < slots.size() && index == slots.get(table).live().indexes().size()) {
      table++;
      index = 0;
    }
    if (table == slots.size()) {
      return false;
    }
    Slot slot = slots.get(table);
    KeyRange rest = slot.sweep(slot.live().indexes().get(index), unswept, ENTRIES_PER_STEP);
    journal.commit();
    if (rest == null) {
      index++;
    }
    unswept = rest == null ? KeyRange.ALL : rest;
    return true;
  }
}

package io.github.multipaxos.testkit.disk;

import java.util.List;

/** Where the power fails, relative to the calls that the store receives. */
enum CutPoint {
  BETWEEN_COMMANDS("between two commands of a slot"),
  BEFORE_END_SLOT("before endSlot()"),
  WITHIN_END_SLOT("within endSlot()"),
  AFTER_END_SLOT("after endSlot()"),
  BEFORE_LINK("before linkInto()"),
  WITHIN_LINK("within linkInto()"),
  AFTER_LINK("after linkInto()"),
  BEFORE_RESTORE("before restoreFrom()"),
  WITHIN_RESTORE("within restoreFrom()"),
  AFTER_RESTORE("after restoreFrom()");

  static final List<CutPoint> OF_SLOT =
      List.of(BETWEEN_COMMANDS, BEFORE_END_SLOT, WITHIN_END_SLOT, AFTER_END_SLOT);
  static final List<CutPoint> OF_LINK = List.of(BEFORE_LINK, WITHIN_LINK, AFTER_LINK);
  static final List<CutPoint> OF_RESTORE = List.of(BEFORE_RESTORE, WITHIN_RESTORE, AFTER_RESTORE);

  private final String text;

  CutPoint(String text) {
    this.text = text;
  }

  @Override
  public String toString() {
    return text;
  }
}

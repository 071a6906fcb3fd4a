package io.github.multipaxos.replica.check;

/**
 * Words what to do about code that behaves otherwise than a saved release (rule RL7).
 *
 * @param freeVersion the lowest command version that no saved release has
 * @param isCleanUp whether the code has given up a command version that the saved release supports
 */
record Remedies(int freeVersion, boolean isCleanUp) {

  /** Follows a refusal of what the code does, as opposed to what it declares. */
  static final String IF_UNCHANGED =
      "\n  note:    if the code is unchanged, it is not deterministic";

  /** Returns the remedy for another behavior, result, code or event. */
  String ofChanged(String subject) {
    String version =
        "let newestCommandVersion() return %d, and use the new %s only if at.commandVersion() >= %d"
            .formatted(freeVersion, subject, freeVersion);
    return (isCleanUp
            ? "this release deletes old code, and has probably kept the wrong branch. Keep what the"
                + " saved release does at its newest command version, and where hasMigrated(…) is"
                + " true. Only if you mean to change that, "
                + version
            : version)
        + IF_UNCHANGED;
  }

  /**
   * Returns the remedy for other rows in a table. A command version alone would leave the stored
   * rows in their old form, where the new code does not look for them.
   */
  String ofChangedRows(boolean hasOtherTypes) {
    String migration =
        ("keep the old tables and components in this release, and move each row with"
                + " declareMigration(%d, State::table, function) in the constructor. Let commands"
                + " use the new form of a row exactly where table.hasMigrated(%d, key) is true"
                + " (docs/use/migrations.md)")
            .formatted(freeVersion, freeVersion);
    if (isCleanUp) {
      return ofChanged("behavior");
    } else if (hasOtherTypes) {
      return "if stored values must move or get a new form, as when a record is split, "
          + migration
          + ". If the stored rows stay right as they are, "
          + ofChanged("behavior");
    }
    return ofChanged("behavior") + "\n  note:    if stored rows must change too, " + migration;
  }
}

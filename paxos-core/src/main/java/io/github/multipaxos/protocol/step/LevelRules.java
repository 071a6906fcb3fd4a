package io.github.multipaxos.protocol.step;

import io.github.multipaxos.model.Versions;

/**
 * The rules by which the slots of one level are applied. A cluster serves only from {@link #SERVED}
 * on, but a stored log can have slots of any level, and their replay must give the state that they
 * gave at first. Only the stored samples test the rules of the levels below that.
 *
 * @param level the level that the stop signs before a slot have given it
 */
public record LevelRules(int level) {

  /** The lowest level at which a cluster serves. A lower one is raised first (rule M12). */
  public static final int SERVED = 14;

  public static LevelRules of(Versions used) {
    return new LevelRules(used.level());
  }

  /** Returns whether the rolling hash takes a batch as a whole, and not command by command. */
  public boolean hasFlatBatches() {
    return level >= 4;
  }

  /** Returns whether states are hashed part by part, and the releases of members are recorded. */
  public boolean hasStateChecks() {
    return level >= 7;
  }

  /** Returns whether the hash of a state covers the order of its maps and sets. */
  public boolean hasOrderChecks() {
    return level >= 9;
  }

  /** Returns whether every restore keeps who has yet to erase. */
  public boolean hasErasures() {
    return level >= 10;
  }

  /** Returns whether each timer of a table must advance, and a tie is noted in the log. */
  public boolean hasBounds() {
    return level >= 11;
  }

  /**
   * Returns whether the keys of tables are hashed, timers may repeat in one request, an empty state
   * ends its migrations, and the rows of a removed table are never dropped.
   */
  public boolean hasReleaseChecks() {
    return level >= 12;
  }

  /** Returns whether an idempotency key takes one row, and none if its command is to be retried. */
  public boolean hasKeyRows() {
    return level >= 13;
  }

  /** Returns whether timers take turns with the commands (rule BD12). */
  public boolean hasTimerTurns() {
    return level >= 14;
  }

  /** Returns whether a changed table or request leaves the others comparable (rules RL4, RL5). */
  public boolean comparesSeparately() {
    return level >= 14;
  }

  /**
   * Returns whether a call on tables neither changes nor drops what it was given: a row, the order
   * of a result, an entry of an index, or the retry of a handler.
   */
  public boolean isLossless() {
    return level >= 15;
  }

  /** Returns whether a command can have a grant (rule C12). */
  public boolean hasGrantNotes() {
    return level >= 15;
  }

  /** Returns whether a changed record leaves its other components comparable (rule RL4). */
  public boolean hasComponentSums() {
    return level >= 15;
  }

  /** Returns whether the hash of the results covers those of ordinary classes (rule L10). */
  public boolean hashesOtherClasses() {
    return level >= 15;
  }
}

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
}

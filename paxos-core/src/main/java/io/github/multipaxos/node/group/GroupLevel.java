package io.github.multipaxos.node.group;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.protocol.ProtocolCore;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.LevelRules;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps a new group from taking a higher level than the other groups of its host, which would
 * prevent a rollback of the whole host (rule M12).
 */
public final class GroupLevel {

  private final ProtocolCore core;
  private final Consumer<Event> inbox;
  private final Supplier<OptionalInt> hostLevel;
  private OptionalInt told = OptionalInt.of(Integer.MAX_VALUE);
  private volatile OptionalInt own = OptionalInt.empty();

  /** Called before the first step. {@code hostLevel} gives the lowest level of the other groups. */
  public GroupLevel(Stepper stepper, Consumer<Event> inbox, Supplier<OptionalInt> hostLevel) {
    this.core = stepper.core();
    this.inbox = inbox;
    this.hostLevel = hostLevel;
    onTick();
    stepper.everyTick(this::onTick);
  }

  private void onTick() {
    boolean isEmpty = core.chosenThrough() == 0 && core.promised().equals(Ballot.NONE);
    boolean isNew = isEmpty || core.isNew();
    int level = Math.max(LevelRules.SERVED, core.configuration().versions().level());
    own = isNew ? OptionalInt.empty() : OptionalInt.of(level);
    OptionalInt allowed = core.isNew() ? hostLevel.get() : told;
    if (!allowed.equals(told)) {
      told = allowed;
      inbox.accept(new Event.FoundingLevel(allowed));
    }
  }

  /** Returns the level of this group; empty while it is new itself. Called by any thread. */
  public OptionalInt own() {
    return own;
  }
}

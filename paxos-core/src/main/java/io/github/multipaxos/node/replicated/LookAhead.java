package io.github.multipaxos.node.replicated;

import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.state.hash.RollingHash;
import io.github.multipaxos.node.state.hash.StateHashes;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.step.LevelRules;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Follows the log beyond a state, without a state machine, to see what a peer has skipped. */
public final class LookAhead {

  /** Reads chosen decrees from the log. */
  public interface Decrees {
    /** Returns at least one decree, beginning with that of {@code firstSlot}. */
    List<Decree> read(long firstSlot, long throughSlot) throws IOException;
  }

  private final ReplicatedState<?, ?> state;
  private final long history;

  /** Begins at a state, whose decrees have the rolling hash {@code history}. */
  LookAhead(ReplicatedState<?, ?> state, long history) {
    this.state = state;
    this.history = history;
  }

  /**
   * Returns whether a replica with this hash has skipped nothing after the state. Below level 7 a
   * hash does not tell, and the result is false.
   */
  public boolean leadsWithoutSkipsTo(StateHash later, Decrees log) throws IOException {
    return HashPart.COMMANDS.isIn(later)
        && withoutSkips(later.slot(), log)
            .filter(it -> HashPart.differing(it, later).isEmpty())
            .isPresent();
  }

  /** Returns the hash of the commands through a later slot, if none is skipped; from level 7 on. */
  public Optional<StateHash> withoutSkips(long slot, Decrees log) throws IOException {
    RollingHash decrees = new RollingHash();
    decrees.reset(history);
    Versions used = state.configuration().versions();
    for (long at = state.slot(); at < slot; ) {
      for (Decree decree : log.read(at + 1, slot)) {
        used = decree instanceof Decree.StopSign sign ? sign.next().versions() : used;
        decrees.add(++at, decree, used);
      }
    }
    return LevelRules.of(used).hasStateChecks()
        ? Optional.of(StateHashes.ofCommands(slot, decrees.value(), state.guards().skips().hash()))
        : Optional.empty();
  }
}

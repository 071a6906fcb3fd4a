package io.github.multipaxos.node.state;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.epoch.HashPart;
import java.io.IOException;
import java.util.List;

/** Follows the log beyond a state, without a state machine, to see what a peer has skipped. */
public final class LookAhead {

  /** Reads chosen decrees from the log. */
  public interface Decrees {
    /** Returns at least one decree, beginning with that of {@code firstSlot}. */
    List<Decree> read(long firstSlot, long throughSlot) throws IOException;
  }

  private final ReplicatedState<?, ?> state;
  private final StateHashes hashes;
  private final long history;

  /** Begins at a state, whose decrees have the rolling hash {@code history}. */
  LookAhead(ReplicatedState<?, ?> state, StateHashes hashes, long history) {
    this.state = state;
    this.hashes = hashes;
    this.history = history;
  }

  /**
   * Returns whether a replica with this hash has skipped nothing after the state. Below level 7 a
   * hash does not tell, and the result is false.
   */
  public boolean leadsWithoutSkipsTo(StateHash later, Decrees log) throws IOException {
    RollingHash decrees = new RollingHash();
    decrees.reset(history);
    Versions used = state.configuration().versions();
    for (long at = state.slot(); at < later.slot(); ) {
      for (Decree decree : log.read(at + 1, later.slot())) {
        used = decree instanceof Decree.StopSign sign ? sign.next().versions() : used;
        decrees.add(++at, decree, used);
      }
    }
    StateHash own =
        hashes.of(later.slot(), decrees.value(), state.skips().hash(), StateMachine.NO_DIGEST);
    long hasCommands = HashPart.COMMANDS.addTo(StateHash.NONE, 0, 0).basis();
    return (own.basis() & later.basis() & hasCommands) != 0
        && !HashPart.differing(own, later).contains(HashPart.COMMANDS);
  }
}

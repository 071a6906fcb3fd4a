package io.github.multipaxos.model;

import java.util.List;

/**
 * The content of one slot; Raft calls it a log entry. Paxos chooses exactly one decree for each
 * slot. The word is Lamport's.
 */
public sealed interface Decree permits Decree.CommandBatch, Decree.Noop, Decree.StopSign {

  /** Returns the approximate size of this decree on the heap, for memory limits. */
  long bytes();

  /** A batch of commands, which are applied in order. */
  final class CommandBatch implements Decree {
    private final long clockMillis;
    private final long elapsedMillis;
    private final CommandList commands;
    private final long bytes;

    /**
     * Copies the commands, unless they are a {@link CommandList}, and checks that there is one.
     *
     * @param clockMillis the time that a quorum of wall clocks had reached when the leader created
     *     the batch, in milliseconds since the Unix epoch (rule T1)
     * @param elapsedMillis the minimum by which the batch advances the replicated clock, in
     *     milliseconds: the time since the leader created the previous batch (rule T2)
     * @param commands at least one command, in the order in which they are applied
     */
    public CommandBatch(long clockMillis, long elapsedMillis, List<Command> commands) {
      this.clockMillis = clockMillis;
      this.elapsedMillis = elapsedMillis;
      this.commands = CommandList.copyOf(commands);
      if (this.commands.isEmpty()) {
        throw new IllegalArgumentException("a batch must contain at least one command");
      }
      this.bytes = 256 + this.commands.bytes(); // the batch, its list and the entry that holds it
    }

    /**
     * Returns the timestamp of the batch: the latest time that the wall clocks of a quorum had
     * reached when the leader created it, in milliseconds since the Unix epoch.
     */
    public long clockMillis() {
      return clockMillis;
    }

    /**
     * Returns the minimum number of milliseconds by which applying this batch advances the
     * replicated clock, which is the time that state machines see.
     */
    public long elapsedMillis() {
      return elapsedMillis;
    }

    /** Returns the commands in the order in which they are applied. */
    public List<Command> commands() {
      return commands;
    }

    /** Returns {@link #commands}, with access to their flat form. */
    public CommandList commandList() {
      return commands;
    }

    @Override
    public long bytes() {
      return bytes;
    }

    @Override
    public boolean equals(Object other) {
      return this == other
          || other instanceof CommandBatch that
              && clockMillis == that.clockMillis
              && elapsedMillis == that.elapsedMillis
              && commands.equals(that.commands);
    }

    @Override
    public int hashCode() {
      return 31 * Long.hashCode(clockMillis + elapsedMillis) + commands.hashCode();
    }

    @Override
    public String toString() {
      return "CommandBatch[clockMillis="
          + clockMillis
          + ", elapsedMillis="
          + elapsedMillis
          + ", commands="
          + commands
          + "]";
    }
  }

  /**
   * A decree without commands. A new leader fills gaps in the log with no-ops. A new leader also
   * proposes a no-op before its first new command: once the commit index reaches this no-op, the
   * leader has learned every decree that was chosen in lower ballots.
   */
  record Noop() implements Decree {
    /** The shared instance. */
    public static final Noop INSTANCE = new Noop();

    @Override
    public long bytes() {
      return 64; // the entry that holds it
    }
  }

  /**
   * A configuration change entry, which is the last decree under the old configuration (epoch). It
   * contains the new configuration, which takes effect at the next slot (rule M2). Stop signs come
   * from "Stoppable Paxos" (Lamport, Malkhi and Zhou, 2008).
   *
   * @param next the configuration of the next epoch
   * @param successor the member that starts an election as soon as the next epoch begins, without
   *     waiting for an election timeout
   */
  record StopSign(ClusterConfiguration next, NodeId successor) implements Decree {
    @Override
    public long bytes() {
      return 256 + 128L * next.members().size();
    }
  }
}

package io.github.multipaxos.node.state.skip;

import io.github.multipaxos.failure.TimerPolls;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.retry.StoredResults;
import io.github.multipaxos.wrapper.CommandName;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Follows the applier through the commands of one slot. Another thread may ask how far it is, and,
 * if that has not changed for a while, which command it is at.
 *
 * @param <C> the command type
 */
public final class SlotCursor<C> {

  /**
   * The position of a command in the log. Results are returned before a slot has ended, so the slot
   * alone does not say what was acknowledged.
   *
   * @param index counts the earlier commands of the slot, without duplicates
   */
  public record Place(long slot, int index) implements Comparable<Place> {
    static final Place NONE = new Place(0, 0);

    @Override
    public int compareTo(Place other) {
      return slot != other.slot
          ? Long.compare(slot, other.slot)
          : Integer.compare(index, other.index);
    }

    boolean isBefore(Place other) {
      return compareTo(other) < 0;
    }
  }

  /**
   * A command that the application has not returned from.
   *
   * @param decoded null while the codec has it
   */
  record Running<C>(Place place, CommandName name, CommandRun run, int index, @Nullable C decoded) {
    ByteBuffer bytes() {
      return run.payload(index);
    }
  }

  private static final int ENDED = -2;

  private final long slot;
  private final long history;

  // Another thread sees these once it has seen a later value of the steps.
  private Thread thread = Thread.currentThread();
  private TimerPolls polls = TimerPolls.current();
  private StoredResults replies = StoredResults.current();

  /** Twice the commands that are passed; odd while the application has the next one. */
  private int steps;

  private @Nullable CommandRun run;
  private int index;

  /** How many commands that are not passed come before the one that the application has. */
  private int ahead;

  private @Nullable C decoded;

  /** Begins a slot, given the rolling hash of those before it. */
  SlotCursor(long slot, long history) {
    this.slot = slot;
    this.history = history;
  }

  /** Continues the slot on the calling thread, between two commands. */
  public void moveToCurrentThread() {
    thread = Thread.currentThread();
    polls = TimerPolls.current();
    replies = StoredResults.current();
  }

  /** Notes the run of the next commands. */
  public void enter(CommandRun next) {
    run = next;
  }

  /** Hands the next command to the application, or to its codec one that is so many further. */
  public void begin(int at, int further) {
    index = at;
    ahead = further;
    polls.reset();
    replies.setRepeated(false);
    publish(steps | 1);
  }

  public void onDecoded(C command) {
    decoded = command;
  }

  /** Passes the next command, whether it was applied or refused. */
  public void pass() {
    publish((steps | 1) + 1);
    decoded = null;
  }

  /** Takes the command back from the application, which has thrown, and returns it. */
  Running<C> abort() {
    Running<C> failed = Objects.requireNonNull(running());
    publish(steps & ~1);
    return failed;
  }

  /** Uses fences, because the first tier of the JIT compiler makes a full barrier of a lazySet. */
  private void publish(int next) {
    VarHandle.releaseFence();
    steps = next;
    VarHandle.releaseFence();
  }

  private int published() {
    VarHandle.acquireFence();
    int seen = steps;
    VarHandle.acquireFence();
    return seen;
  }

  /** Returns the first command that is not passed. */
  Place place() {
    int now = published();
    return now == ENDED ? new Place(slot + 1, 0) : new Place(slot, now / 2);
  }

  /** Notes that all commands of the slot are passed. */
  void end() {
    publish(ENDED);
    run = null; // an idle node would keep its last batch in memory
  }

  /** Returns {@link Place#NONE} unless the application has a command. */
  Place runningPlace() {
    int now = published();
    return now % 2 == 1 ? new Place(slot, now / 2 + ahead) : Place.NONE;
  }

  @Nullable Running<C> running() {
    int before = published();
    CommandRun in = run;
    int at = index;
    C command = decoded;
    return before % 2 == 0 || in == null || published() != before
        ? null
        : new Running<>(new Place(slot, before / 2 + ahead), nameOf(in, at), in, at, command);
  }

  CommandName nameOf(CommandRun in, int at) {
    return CommandName.of(slot, history, in.id(at), in.payload(at));
  }

  /** Returns whether the last command was answered with a stored result. */
  public boolean isRepeated() {
    return replies.isRepeated();
  }

  Thread thread() {
    return thread;
  }

  TimerPolls polls() {
    return polls;
  }
}

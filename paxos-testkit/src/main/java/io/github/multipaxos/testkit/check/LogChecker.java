package io.github.multipaxos.testkit.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history against the log that determined its order. Suitable for simulations, and for
 * processes that report the slots of their operations and whose log can be read afterwards.
 *
 * <p>The log explains the history if two conditions hold. No operation comes after another one that
 * was invoked only after it had returned. And replaying the log on the model gives every answer
 * that clients received. Beyond linearizability, the checker requires that every answered command
 * is in the log exactly once, that no command is in the log that was rejected or never submitted,
 * and that each command has its own position. A command with an unknown outcome takes effect at its
 * position if it is in the log, and never if it is not.
 *
 * <p>Reads are not in the log. Each read reports the last slot whose effects it saw. It comes after
 * the last command of that slot and before the next command; the order of the reads between two
 * commands is free. (Slots without commands make no difference, because no client can tell on which
 * side of them a read took place.)
 *
 * <p>Add the operations and the contents of the log, in any order, then call {@link #violation}. It
 * takes O(n log n) time for n operations, and a few objects of memory for each. Not thread-safe.
 *
 * @param <S> a state of the model
 * @param <I> the input of an operation
 * @param <O> the output of an operation
 */
public final class LogChecker<S, I, O> {

  private final Model<S, I, O> model;
  private final Map<Object, Submitted<I, O>> commandsById = new HashMap<>();
  private final List<Submitted<I, O>> commands = new ArrayList<>();
  private final List<LoggedCommand> log = new ArrayList<>();
  private final List<LogRead<I, O>> reads = new ArrayList<>();

  /** Creates a checker for one history, which should behave like the model. */
  public LogChecker(Model<S, I, O> model) {
    this.model = model;
  }

  /** A command that a client has submitted, and its position in the log. */
  private static final class Submitted<I, O> {
    private final Object id;
    private final Operation<I, O> operation;
    private final boolean isRejected;
    private @Nullable LoggedCommand entry;

    private Submitted(Object id, Operation<I, O> operation, boolean isRejected) {
      this.id = id;
      this.operation = operation;
      this.isRejected = isRejected;
    }

    @Override
    public String toString() {
      return "command " + id + " (" + operation + ")";
    }
  }

  private record LoggedCommand(long slot, int position, Object id) {
    private static final Comparator<LoggedCommand> IN_ORDER =
        Comparator.comparingLong(LoggedCommand::slot).thenComparingInt(LoggedCommand::position);

    @Override
    public String toString() {
      return "slot " + slot + ", position " + position;
    }
  }

  private record LogRead<I, O>(long throughSlot, Operation<I, O> operation) {}

  /**
   * Adds a command that is in the log.
   *
   * @param slot the slot
   * @param position the position of the command within the slot
   * @param id identifies the command within this history; has {@code equals}
   */
  public void chosen(long slot, int position, Object id) {
    log.add(new LoggedCommand(slot, position, id));
  }

  /**
   * Adds a command that was answered, or whose outcome is unknown.
   *
   * @param id identifies the command within this history
   */
  public void command(Object id, Operation<I, O> operation) {
    add(new Submitted<>(id, operation, false));
  }

  /**
   * Adds a command whose client was told that it will certainly not take effect.
   *
   * @param id identifies the command within this history
   */
  public void rejected(Object id, int process, I input, long invokedNanos) {
    add(new Submitted<>(id, Operation.unknown(process, input, invokedNanos), true));
  }

  private void add(Submitted<I, O> command) {
    Submitted<I, O> other = commandsById.put(command.id, command);
    if (other != null) {
      throw new IllegalArgumentException(
          command + " has the same id as " + other + "; give each command a unique id");
    }
    commands.add(command);
  }

  /**
   * Adds a read. A read without an answer shows nothing and is ignored.
   *
   * @param throughSlot the last slot whose effects the read saw; 0 or less if there was none
   */
  public void read(long throughSlot, Operation<I, O> operation) {
    if (operation.isKnown()) {
      reads.add(new LogRead<>(throughSlot, operation));
    }
  }

  /** Returns the first violation, with its operation, or empty if the log explains the history. */
  public Optional<String> violation() {
    log.sort(LoggedCommand.IN_ORDER);
    commands.forEach(command -> command.entry = null);
    String violation = violationInLog();
    if (violation == null) {
      violation = violationInAnswers();
    }
    return Optional.ofNullable(violation == null ? violationInOrder() : violation);
  }

  /** Compares the log with the submitted commands. */
  private @Nullable String violationInLog() {
    LoggedCommand previous = null;
    for (LoggedCommand entry : log) {
      Submitted<I, O> command = commandsById.get(entry.id);
      if (command == null) {
        return "command "
            + entry.id
            + " is in the log at "
            + entry
            + ", but no client submitted it";
      } else if (command.isRejected) {
        return command + " was rejected, but is in the log at " + entry;
      } else if (command.entry != null) {
        return command + " is in the log twice, at " + command.entry + " and at " + entry;
      } else if (previous != null && LoggedCommand.IN_ORDER.compare(previous, entry) == 0) {
        return command + " is in the log at " + entry + ", and so is command " + previous.id;
      }
      command.entry = entry;
      previous = entry;
    }
    return null;
  }

  private @Nullable String violationInAnswers() {
    for (Submitted<I, O> command : commands) {
      if (command.entry == null && command.operation.isKnown()) {
        return command + " was answered, but is not in the log";
      }
    }
    return null;
  }

  /** Replays commands and reads in the order of the log. */
  private @Nullable String violationInOrder() {
    reads.sort(Comparator.comparingLong(LogRead::throughSlot));
    ModelReplay<S, I, O> replay = new ModelReplay<>(model);
    int next = 0;
    for (LoggedCommand entry : log) {
      int first = next;
      while (next < reads.size() && reads.get(next).throughSlot < entry.slot) {
        next++;
      }
      String violation = replay.reads(operations(first, next));
      Submitted<I, O> command = Objects.requireNonNull(commandsById.get(entry.id));
      violation = violation == null ? replay.command(command.operation) : violation;
      if (violation != null) {
        return "at " + entry + " of the log: " + violation;
      }
    }
    String violation = replay.reads(operations(next, reads.size()));
    return violation == null ? null : "at the end of the log: " + violation;
  }

  private List<Operation<I, O>> operations(int first, int end) {
    return first == end
        ? List.of()
        : reads.subList(first, end).stream().map(LogRead::operation).toList();
  }
}

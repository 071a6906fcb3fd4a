package io.github.multipaxos.model;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of commands that is stored as one sequence of bytes: the ids as {@linkplain
 * CommandRun runs}, then the lengths, then the payloads. This <i>flat form</i> is built where the
 * commands are proposed, and is then sent, stored and hashed as it is.
 *
 * <p>{@link #get} creates objects for each command; {@link #runs} and {@link #encoded} do not. A
 * custom log or transport writes {@link #encoded}, and reads it with {@link #decode}.
 */
public final class CommandList extends AbstractList<Command> implements RandomAccess {
  private final FlatCommands flat;
  private final List<CommandRun> runs;

  private CommandList(FlatCommands flat) {
    this.flat = flat;
    this.runs = flat.runs();
  }

  /**
   * Returns the given list if it is a {@code CommandList}, and otherwise a copy of its ids and
   * payloads.
   */
  public static CommandList copyOf(List<Command> commands) {
    if (commands instanceof CommandList list) {
      return list;
    }
    FlatCommands.Writer writer = new FlatCommands.Writer();
    long payloadBytes = 0;
    for (Command command : commands) {
      writer.addIds(command.id(), 1);
      payloadBytes += command.payload().size();
    }
    writer.allocate(payloadBytes);
    for (Command command : commands) {
      writer.addPayload(command.payload());
    }
    return new CommandList(writer.finish());
  }

  /**
   * Returns a list of commands with consecutive sequence numbers.
   *
   * @param first the id of the first command
   * @param payloads at least one payload; they are copied
   */
  public static CommandList numbered(CommandId first, List<byte[]> payloads) {
    FlatCommands.Writer writer = new FlatCommands.Writer();
    writer.addIds(first, payloads.size());
    long payloadBytes = 0;
    for (byte[] payload : payloads) {
      payloadBytes += payload.length;
    }
    writer.allocate(payloadBytes);
    for (byte[] payload : payloads) {
      writer.addPayload(payload);
    }
    return new CommandList(writer.finish());
  }

  /**
   * Returns the commands of the runs, in order. A single run that is a whole list is not copied.
   */
  public static CommandList join(List<CommandRun> runs) {
    if (runs.size() == 1 && runs.get(0).size() == runs.get(0).list().size()) {
      return new CommandList(runs.get(0).list());
    }
    FlatCommands.Writer writer = new FlatCommands.Writer();
    long payloadBytes = 0;
    for (CommandRun run : runs) {
      writer.addIds(run.id(0), run.size());
      payloadBytes += run.list().payloads(run.start(), run.start() + run.size()).size();
    }
    writer.allocate(payloadBytes);
    for (CommandRun run : runs) {
      writer.addPayloads(run.list(), run.start(), run.start() + run.size());
    }
    return new CommandList(writer.finish());
  }

  /**
   * Checks the bytes that {@link #encoded} has returned, and wraps them without a copy.
   *
   * @throws IllegalArgumentException if the bytes are not the flat form of a list
   */
  public static CommandList decode(Bytes encoded) {
    FlatCommands flat = new FlatCommands(encoded);
    flat.check();
    return new CommandList(flat);
  }

  /** Returns the flat form, without a copy. Equal lists have equal bytes. */
  public Bytes encoded() {
    return flat.encoded();
  }

  /** Returns the commands as the fewest possible runs, in order. */
  public List<CommandRun> runs() {
    return runs;
  }

  /** Returns the total length of the payloads. */
  public int payloadBytes() {
    return flat.payloadBytes(size());
  }

  /** Returns the sum of {@link Command#bytes} over the commands, for memory limits. */
  public long bytes() {
    return Command.bytes(size(), payloadBytes());
  }

  @Override
  public int size() {
    return flat.size();
  }

  @Override
  public Command get(int index) {
    Objects.checkIndex(index, size());
    int low = 0;
    int high = runs.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (runs.get(middle).start() <= index) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    CommandRun run = runs.get(low);
    return run.command(index - run.start());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CommandList that
        ? encoded().equals(that.encoded())
        : super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}

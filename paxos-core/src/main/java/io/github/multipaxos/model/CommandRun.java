package io.github.multipaxos.model;

import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * A view of one or more adjacent commands of a {@link CommandList} that have the same origin and
 * boot count, and consecutive sequence numbers. It keeps the bytes of the whole list in memory.
 */
public final class CommandRun {
  private final FlatCommands list;
  private final int start;
  private final CommandId first;
  private final int size;

  CommandRun(FlatCommands list, int start, CommandId first, int size) {
    this.list = list;
    this.start = start;
    this.first = first;
    this.size = size;
  }

  /** Returns the node on which the commands were proposed. */
  public NodeId origin() {
    return first.origin();
  }

  /** Returns the boot count that the origin had then. */
  public long boot() {
    return first.boot();
  }

  /** Returns the sequence number of the first command. */
  public long firstSequence() {
    return first.sequence();
  }

  /** Returns the sequence number of the last command. */
  public long lastSequence() {
    return first.sequence() + (size - 1);
  }

  /** Returns the number of commands. */
  public int size() {
    return size;
  }

  /** Returns the id of a command. The first one has the index 0. */
  public CommandId id(int index) {
    return Objects.checkIndex(index, size) == 0
        ? first
        : new CommandId(origin(), boot(), first.sequence() + index);
  }

  /** Returns a new read-only buffer with the payload of a command, without a copy. */
  public ByteBuffer payload(int index) {
    return list.view(start + Objects.checkIndex(index, size));
  }

  /** Returns a command, whose payload is not copied. */
  public Command command(int index) {
    return new Command(id(index), list.payloads(start + index, start + index + 1));
  }

  /** Returns the sum of {@link Command#bytes} over the commands, for memory limits. */
  public long bytes() {
    return bytesOfFirst(size);
  }

  private long bytesOfFirst(int count) {
    return Command.bytes(count, list.payloadBytes(start + count) - list.payloadBytes(start));
  }

  /** Returns how many commands, from the first on, have at most these {@link #bytes} together. */
  public int countWithin(long bytes) {
    if (bytes() <= bytes) {
      return size;
    }
    int fitting = 0;
    int tooMany = size;
    while (tooMany - fitting > 1) {
      int middle = (fitting + tooMany) >>> 1;
      if (bytesOfFirst(middle) <= bytes) {
        fitting = middle;
      } else {
        tooMany = middle;
      }
    }
    return fitting;
  }

  /** Returns the commands from index {@code from} to before {@code to}; at least one. */
  public CommandRun slice(int from, int to) {
    Objects.checkFromToIndex(from, to, size);
    if (from == to) {
      throw new IllegalArgumentException("a run must contain at least one command");
    }
    return to - from == size ? this : new CommandRun(list, start + from, id(from), to - from);
  }

  FlatCommands list() {
    return list;
  }

  /** Returns the index of the first command in the list. */
  int start() {
    return start;
  }

  @Override
  public String toString() {
    return first + ".." + lastSequence();
  }
}

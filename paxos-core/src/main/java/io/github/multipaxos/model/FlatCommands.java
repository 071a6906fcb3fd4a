package io.github.multipaxos.model;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes the flat form of a {@link CommandList}. Numbers are big-endian.
 *
 * <pre>
 * commands   4 bytes
 * runs       4 bytes
 * each run   origin 4, boot 8, first sequence number 8, commands 4
 * each command   the total length of the payloads up to and including its own, 4 bytes
 * payloads
 * </pre>
 *
 * <p>No run continues the one before it. Equal lists therefore have equal bytes, which replicas
 * hash and compare.
 */
final class FlatCommands {
  private static final int HEADER_BYTES = 4 + 4;
  private static final int RUN_BYTES = 4 + 8 + 8 + 4;
  private static final int MAX_BYTES = Integer.MAX_VALUE - 8; // the longest array of a JVM

  private final Bytes encoded;
  private final ByteBuffer view; // shared by threads, so its position never changes
  private final int size;
  private final int endsAt;
  private final int payloadsAt;

  /** Reads the header. Only {@link #check} reads the lengths. */
  FlatCommands(Bytes encoded) {
    require(encoded.size() >= HEADER_BYTES, "that is cut short");
    this.encoded = encoded;
    this.view = encoded.buffer();
    this.size = encoded.intAt(0);
    int runs = encoded.intAt(Integer.BYTES);
    require(runs >= 0 && size >= runs, "with impossible numbers of runs and commands");
    require(lengthOf(size, runs, 0) <= encoded.size(), "that is cut short");
    this.endsAt = HEADER_BYTES + runs * RUN_BYTES;
    this.payloadsAt = endsAt + size * Integer.BYTES;
  }

  private static long lengthOf(long commands, long runs, long payloadBytes) {
    return HEADER_BYTES + runs * RUN_BYTES + commands * Integer.BYTES + payloadBytes;
  }

  private static void require(boolean isValid, String problem) {
    if (!isValid) {
      throw new IllegalArgumentException("a list of commands " + problem);
    }
  }

  /** Checks that the payloads follow one another, and end with the last byte. */
  void check() {
    int previous = 0;
    for (int index = 0; index < size; index++) {
      int end = payloadBytes(index + 1);
      require(end >= previous, "with a payload of negative length");
      previous = end;
    }
    require(previous == encoded.size() - payloadsAt, "whose lengths do not match its payloads");
  }

  /** Reads and checks the runs. */
  List<CommandRun> runs() {
    CommandRun[] runs = new CommandRun[(endsAt - HEADER_BYTES) / RUN_BYTES];
    int index = 0;
    for (int i = 0; i < runs.length; i++) {
      int at = HEADER_BYTES + i * RUN_BYTES;
      CommandId first =
          new CommandId(
              NodeId.of(encoded.intAt(at)), encoded.longAt(at + 4), encoded.longAt(at + 12));
      int count = encoded.intAt(at + 20);
      require(count >= 1 && count <= size - index, "with a run of an impossible length");
      require(first.sequence() <= Long.MAX_VALUE - (count - 1), "with too high a sequence number");
      require(
          i == 0 || !continues(first, runs[i - 1].id(0), runs[i - 1].size()),
          "whose encoding is not canonical");
      runs[i] = new CommandRun(this, index, first, count);
      index += count;
    }
    require(index == size, "with a command that is in no run");
    return List.of(runs);
  }

  private static boolean continues(CommandId next, CommandId first, int count) {
    return next.origin().equals(first.origin())
        && next.boot() == first.boot()
        && next.sequence() > first.sequence()
        && next.sequence() - first.sequence() == count;
  }

  Bytes encoded() {
    return encoded;
  }

  int size() {
    return size;
  }

  /** Returns the total length of the payloads of the first {@code commands} commands. */
  int payloadBytes(int commands) {
    return commands == 0 ? 0 : encoded.intAt(endsAt + (commands - 1) * Integer.BYTES);
  }

  ByteBuffer view(int index) {
    int start = payloadBytes(index);
    return view.slice(payloadsAt + start, payloadBytes(index + 1) - start);
  }

  /** Returns the payloads of the commands from {@code from} to before {@code to}. */
  Bytes payloads(int from, int to) {
    int start = payloadBytes(from);
    return encoded.slice(payloadsAt + start, payloadBytes(to) - start);
  }

  /** Writes a list: first all ids, then {@link #allocate}, then all payloads. */
  static final class Writer {
    private final List<Ids> runs = new ArrayList<>(1);
    private int size;
    private ByteBuffer to = ByteBuffer.allocate(0);
    private int endAt;
    private int payloadsAt;

    private static final class Ids {
      private final CommandId first;
      private int count;

      private Ids(CommandId first) {
        this.first = first;
      }
    }

    void addIds(CommandId first, int count) {
      Ids last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
      if (last == null || !continues(first, last.first, last.count)) {
        last = new Ids(first);
        runs.add(last);
      }
      last.count += count;
      size = Math.addExact(size, count);
    }

    void allocate(long payloadBytes) {
      long length = lengthOf(size, runs.size(), payloadBytes);
      require(length <= MAX_BYTES, "of more than 2 GiB");
      to = ByteBuffer.allocate((int) length).putInt(size).putInt(runs.size());
      for (Ids run : runs) {
        to.putInt(run.first.origin().value()).putLong(run.first.boot());
        to.putLong(run.first.sequence()).putInt(run.count);
      }
      endAt = to.position();
      payloadsAt = endAt + size * Integer.BYTES;
      to.position(payloadsAt);
    }

    void addPayload(byte[] payload) {
      to.put(payload);
      addEnd(to.position() - payloadsAt);
    }

    void addPayload(Bytes payload) {
      payload.copyTo(to);
      addEnd(to.position() - payloadsAt);
    }

    void addPayloads(FlatCommands source, int from, int before) {
      int shift = to.position() - payloadsAt - source.payloadBytes(from);
      source.payloads(from, before).copyTo(to);
      for (int index = from; index < before; index++) {
        addEnd(shift + source.payloadBytes(index + 1));
      }
    }

    private void addEnd(int end) {
      to.putInt(endAt, end);
      endAt += Integer.BYTES;
    }

    FlatCommands finish() {
      return new FlatCommands(Bytes.wrap(to.array()));
    }
  }
}

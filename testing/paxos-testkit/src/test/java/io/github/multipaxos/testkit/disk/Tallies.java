package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Eight counters, whose subclasses keep them in files. A command adds its value to the counter that
 * the value selects, and a negative one removes that counter.
 */
abstract class Tallies implements StateMachine<Long, Long>, DiskState {

  /** What is wrong with a store. */
  enum Flaw {
    NONE,
    NO_MARK,
    IGNORES_RESTORE,
    SKIPS_BY_SLOT,
    READS_ONLY_WRITTEN,
    MARK_APART,
    WRITES_PER_COMMAND,
    LINKS_GROWING_FILE,
    APPENDS_TO_RECEIVED_FILE,
    RESTORE_KEEPS_MEMORY,
    LINKS_TOO_LITTLE,
    OPEN_REFUSES_DAMAGE
  }

  final Path directory;
  final Flaw flaw;

  /** The counters as the files have them; 0 stands for a removed one. */
  final Map<Long, Long> written = new TreeMap<>();

  private final Map<Long, Long> pending = new TreeMap<>();
  private long lastSlot;

  Tallies(Path directory, Flaw flaw) {
    this.directory = directory;
    this.flaw = flaw;
  }

  static long draw(RandomSource random) {
    return random.between(-40, 100);
  }

  /** Stores changed counters, and a mark unless it is empty. */
  abstract void write(Map<Long, Long> changes, String mark) throws IOException;

  @Override
  public Long apply(Long command, Moment at) {
    if (flaw == Flaw.SKIPS_BY_SLOT && at.slot() <= lastSlot) {
      return 0L;
    }
    lastSlot = at.slot();
    long key = Math.floorMod(command, 8);
    long stored = written.getOrDefault(key, 0L);
    long old = flaw == Flaw.READS_ONLY_WRITTEN ? stored : pending.getOrDefault(key, stored);
    long value = command < 0 ? 0 : old + command;
    pending.put(key, value);
    if (flaw == Flaw.WRITES_PER_COMMAND) {
      try {
        writePending("");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return value;
  }

  @Override
  public Snapshot snapshot() {
    return Snapshot.NONE;
  }

  @Override
  public void restore(InputStream in) {}

  @Override
  public void endSlot(long slot, byte[] mark) throws IOException {
    writePending(flaw == Flaw.NO_MARK ? "" : HexFormat.of().formatHex(mark));
  }

  private void writePending(String mark) throws IOException {
    written.putAll(pending);
    write(pending, mark);
    pending.clear();
  }

  Map<Long, Long> counters() {
    Map<Long, Long> counters = new TreeMap<>(written);
    counters.values().removeIf(value -> value == 0);
    return counters;
  }

  static String format(Map<Long, Long> counters) {
    return counters.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
  }

  void load(String counters) {
    Stream.of(counters.split(",", -1))
        .filter(it -> !it.isEmpty())
        .map(it -> it.split("=", -1))
        .forEach(it -> written.put(Long.parseLong(it[0]), Long.parseLong(it[1])));
  }

  static Optional<byte[]> parseMark(String mark) {
    return mark.isEmpty() ? Optional.empty() : Optional.of(HexFormat.of().parseHex(mark));
  }
}

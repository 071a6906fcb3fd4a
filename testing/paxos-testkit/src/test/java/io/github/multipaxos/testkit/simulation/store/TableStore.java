package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.log.file.DiskDirectory;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A list of commands, kept as RocksDB keeps its data without a write-ahead log: the latest in
 * memory, the others in tables that never change, and a manifest that names them. It does what
 * {@link DiskState} demands and no more. It neither syncs nor reads the tables that it is given,
 * and without marks it syncs nothing at all.
 */
final class TableStore implements StateMachine<Long, Long>, DiskState {
  static final String MANIFEST = "MANIFEST";
  static final String BAD_COMMAND = "a negative command";
  private static final String SUBDIRECTORY = "db";
  private static final String PADDING = " ".repeat(20);
  private static final int MOST_TABLES = 6;

  /**
   * The choices of an application.
   *
   * @param hasHeapPart whether its snapshots have a stream too, so that the node ignores the marks
   * @param namesDirectory whether it implements {@link DiskState#ownDirectory}
   * @param bufferedCommands how many commands it keeps in memory
   * @param isWrapped whether it runs inside a {@link CountingWrapper}
   */
  record Kind(
      boolean hasMarks,
      boolean hasHeapPart,
      boolean namesDirectory,
      int bufferedCommands,
      boolean isWrapped) {}

  /** The manifest: the number of commands in the tables, their last mark, and the tables. */
  record Contents(int commands, String mark, List<String> tables) {
    static final Contents NONE = new Contents(0, "", List.of());

    static Contents of(List<String> lines) {
      return new Contents(
          Integer.parseInt(lines.get(0)), lines.get(1), lines.subList(2, lines.size()));
    }

    List<String> lines() {
      return Stream.concat(Stream.of(String.valueOf(commands), mark), tables.stream()).toList();
    }
  }

  /** Sees what the node does with the store. */
  interface Observer {
    void onApplied(int before, long command);

    /** Called before the store is changed. */
    void onRestore(Path files);

    void onEndSlot(long slot);

    void onLinked();
  }

  private interface Work {
    void run() throws IOException;
  }

  private final Path directory;
  private final Kind kind;
  private final Observer observer;
  private final List<Long> buffered = new ArrayList<>();
  private Contents contents = Contents.NONE;
  private String mark = "";
  private boolean hasFailed;
  private boolean isDamaged;

  TableStore(Path directory, Kind kind, Observer observer) {
    this.directory = directory;
    this.kind = kind;
    this.observer = observer;
  }

  /** Returns whether the store's own work on its files has failed, for which a node may stop. */
  boolean hasFailed() {
    return hasFailed;
  }

  int size() {
    return contents.commands + buffered.size();
  }

  /** Reads all commands. */
  List<Long> commands() throws IOException {
    List<Long> all = new ArrayList<>();
    own(() -> all.addAll(read(contents.tables)));
    all.addAll(buffered);
    return all;
  }

  @Override
  public Long apply(Long command, Moment at) {
    if (command < 0) {
      buffered.add(command);
      throw new IllegalArgumentException(BAD_COMMAND);
    }
    observer.onApplied(size(), command);
    buffered.add(command);
    return (long) size();
  }

  @Override
  public Snapshot snapshot() {
    int size = size();
    return kind.hasHeapPart ? out -> new DataOutputStream(out).writeInt(size) : Snapshot.NONE;
  }

  @Override
  public void restore(InputStream in) throws IOException {
    if (kind.hasHeapPart && new DataInputStream(in).readInt() != size()) {
      throw new IllegalStateException("the stream and the files are of different snapshots");
    }
  }

  @Override
  public Optional<byte[]> open() throws IOException {
    if (Files.exists(directory.resolve(MANIFEST))) {
      contents =
          Tables.decode(Files.readAllBytes(directory.resolve(MANIFEST)))
              .map(Contents::of)
              .orElse(Contents.NONE);
    }
    mark = contents.mark;
    return mark.isEmpty() ? Optional.empty() : Optional.of(HexFormat.of().parseHex(mark));
  }

  @Override
  public void endSlot(long slot, byte[] next) throws IOException {
    observer.onEndSlot(slot);
    mark = kind.hasMarks ? HexFormat.of().formatHex(next) : "";
    if (isDamaged || buffered.size() >= kind.bufferedCommands) {
      own(this::writeBuffer);
    }
  }

  @Override
  public void linkInto(Path target) throws IOException {
    own(this::writeBuffer);
    Path files = Files.createDirectory(target.resolve(SUBDIRECTORY));
    for (String table : contents.tables) {
      DiskState.linkOrCopy(directory.resolve(table), files.resolve(table));
    }
    Files.write(files.resolve(MANIFEST), Tables.encode(contents.lines()));
    observer.onLinked();
  }

  @Override
  public void verify(Path files, Set<String> names) throws IOException {
    for (String name : names) {
      own(() -> linesOf(files.resolve(name)));
    }
  }

  @Override
  public Optional<Path> ownDirectory() {
    return kind.namesDirectory ? Optional.of(directory) : Optional.empty();
  }

  @Override
  public void restoreFrom(Path source) throws IOException {
    Path files = source.resolve(SUBDIRECTORY);
    observer.onRestore(files);
    own(() -> replaceBy(files));
  }

  private void replaceBy(Path files) throws IOException {
    Files.deleteIfExists(directory.resolve(MANIFEST));
    sync(directory);
    contents = Contents.NONE;
    buffered.clear();
    deleteUnlisted();
    if (Files.exists(files)) {
      Contents given = Contents.of(linesOf(files.resolve(MANIFEST)));
      for (String table : given.tables) {
        DiskState.linkOrCopy(files.resolve(table), directory.resolve(table));
      }
      publish(given);
    }
    mark = contents.mark;
  }

  private void writeBuffer() throws IOException {
    List<String> tables = new ArrayList<>(contents.tables);
    if (!buffered.isEmpty()) {
      // The oldest table is merged rarely, so that snapshots share it.
      int kept = tables.size() < MOST_TABLES ? tables.size() : size() % 8 == 0 ? 0 : 1 + size() % 3;
      List<String> merged = tables.subList(kept, tables.size());
      List<Long> commands = read(merged);
      commands.addAll(buffered);
      merged.clear();
      tables.add("table-" + size());
      write("table-" + size(), commands.stream().map(it -> it + PADDING).toList());
    }
    publish(new Contents(size(), mark, tables));
    buffered.clear();
    deleteUnlisted();
  }

  /** Replaces the manifest, so that a mark is never durable before its data. */
  private void publish(Contents next) throws IOException {
    write("draft", next.lines());
    sync(directory);
    Files.move(
        directory.resolve("draft"), directory.resolve(MANIFEST), StandardCopyOption.ATOMIC_MOVE);
    sync(directory);
    contents = next;
  }

  private void write(String name, List<String> lines) throws IOException {
    Files.deleteIfExists(directory.resolve(name)); // a snapshot may link it
    sync(Files.write(directory.resolve(name), Tables.encode(lines)));
  }

  private void sync(Path path) throws IOException {
    if (kind.hasMarks) {
      try (FileChannel channel = FileChannel.open(path)) {
        channel.force(true);
      }
    }
  }

  private void deleteUnlisted() throws IOException {
    for (String name : new DiskDirectory(directory).list()) {
      if (!name.equals(MANIFEST) && !contents.tables.contains(name)) {
        Files.delete(directory.resolve(name));
      }
    }
  }

  private List<Long> read(List<String> tables) throws IOException {
    List<Long> commands = new ArrayList<>();
    for (String table : tables) {
      linesOf(directory.resolve(table)).forEach(it -> commands.add(Long.parseLong(it.strip())));
    }
    return commands;
  }

  /** After damage, the next slot fails, and the next {@link #open} returns no mark. */
  private List<String> linesOf(Path file) throws IOException {
    Optional<List<String>> lines = Tables.decode(Files.readAllBytes(file));
    if (lines.isEmpty()) {
      isDamaged = true;
      Files.deleteIfExists(directory.resolve(MANIFEST));
      sync(directory);
      throw new IOException(file + " is damaged");
    }
    return lines.get();
  }

  private void own(Work work) throws IOException {
    try {
      if (isDamaged) {
        throw new IOException(directory + " is damaged");
      }
      work.run();
    } catch (IOException e) {
      hasFailed = true;
      throw e;
    }
  }
}

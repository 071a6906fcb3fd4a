package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.DiskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A store of immutable tables, and a manifest that lists them and is replaced atomically. */
final class ManifestStore extends Tallies {

  private static final String MANIFEST = "MANIFEST";
  private static final String END = "end";

  private List<String> tables = new ArrayList<>();
  private String mark = "";

  ManifestStore(Path directory) {
    this(directory, Flaw.NONE);
  }

  ManifestStore(Path directory, Flaw flaw) {
    super(directory, flaw);
  }

  @Override
  public Optional<byte[]> open() throws IOException {
    try {
      loadFiles();
    } catch (IOException e) {
      if (flaw == Flaw.OPEN_REFUSES_DAMAGE) {
        throw e;
      }
      return Optional.empty();
    }
    Path apart = directory.resolve("MARK");
    return parseMark(Files.exists(apart) ? Files.readString(apart) : mark);
  }

  private void loadFiles() throws IOException {
    if (!Image.below(directory).isEmpty()) {
      List<String> lines = read(MANIFEST);
      mark = lines.get(0);
      tables = new ArrayList<>(lines.subList(1, lines.size()));
      for (String table : tables) {
        load(read(table).get(0));
      }
    }
  }

  private List<String> read(String name) throws IOException {
    List<String> lines = Files.readAllLines(directory.resolve(name));
    if (!lines.contains(END)) {
      throw new IOException(name + " is incomplete");
    }
    return lines.subList(0, lines.size() - 1);
  }

  private void replace(String name, List<String> lines) throws IOException {
    Path draft = directory.resolve("draft");
    Files.createDirectories(directory.resolve("tables"));
    Files.writeString(draft, String.join("\n", lines) + "\n" + END);
    Files.move(draft, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  void write(Map<Long, Long> changes, String newMark) throws IOException {
    int last = tables.isEmpty() ? 0 : Integer.parseInt(tables.get(tables.size() - 1).substring(7));
    List<String> merged = tables.size() < 5 ? List.of() : List.copyOf(tables);
    tables.removeAll(merged);
    tables.add("tables/" + (last + 1));
    replace("tables/" + (last + 1), List.of(format(merged.isEmpty() ? changes : counters())));
    if (flaw == Flaw.MARK_APART) {
      Files.writeString(directory.resolve("MARK"), newMark);
    } else if (!newMark.isEmpty()) {
      mark = newMark;
    }
    replace(MANIFEST, Stream.concat(Stream.of(mark), tables.stream()).toList());
    for (String table : merged) {
      Files.delete(directory.resolve(table));
    }
  }

  @Override
  public void linkInto(Path target) throws IOException {
    linkAll(directory, target);
  }

  @Override
  public void restoreFrom(Path source) throws IOException {
    if (flaw == Flaw.IGNORES_RESTORE) {
      return;
    }
    if (flaw != Flaw.RESTORE_KEEPS_MEMORY || Image.below(source).isEmpty()) {
      written.clear();
    }
    tables.clear();
    mark = "";
    Image.EMPTY.writeTo(directory);
    linkAll(source, directory);
    loadFiles();
  }

  private static void linkAll(Path from, Path to) throws IOException {
    for (Path path : Image.below(from)) {
      Path link = to.resolve(from.relativize(path));
      if (Files.isDirectory(path)) {
        Files.createDirectory(link);
      } else if (!path.endsWith("MARK")) {
        DiskState.linkOrCopy(path, link);
      }
    }
  }
}

package io.github.multipaxos.testkit.node;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A set of words on disk: each is the name and the content of a file. */
class WordFiles implements StateMachine<String, String>, DiskState {

  static final String MARK = "MARK";

  final Path home;
  private final boolean hasMarks;
  private final List<String> unwritten = new ArrayList<>();
  final AtomicInteger restores = new AtomicInteger();

  /** A store with marks does not name its directory, so that the node needs each way in turn. */
  WordFiles(Path home, boolean hasMarks) throws IOException {
    this.home = Files.createDirectories(home);
    this.hasMarks = hasMarks;
  }

  static List<Path> filesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  /** Returns the words, and fails if a file is damaged. */
  List<String> words() throws IOException {
    List<String> words = new ArrayList<>();
    for (Path file : filesIn(home)) {
      String name = file.getFileName().toString();
      if (!name.startsWith(MARK)) {
        verify(home, Set.of(name));
        words.add(name);
      }
    }
    return words;
  }

  @Override
  public void verify(Path directory, Set<String> names) throws IOException {
    for (String name : names) {
      if (!name.startsWith(MARK) && !Files.readString(directory.resolve(name)).equals(name)) {
        throw new IOException(name + " is damaged");
      }
    }
  }

  @Override
  public String apply(String word, Moment at) {
    if (!word.isBlank()) { // which only fills the log
      unwritten.add(word);
    }
    return word;
  }

  @Override
  public Snapshot snapshot() {
    return Snapshot.NONE;
  }

  @Override
  public void restore(InputStream in) throws IOException {}

  @Override
  public Optional<Path> ownDirectory() {
    return hasMarks ? Optional.empty() : Optional.of(home);
  }

  @Override
  public Optional<byte[]> open() throws IOException {
    Path mark = home.resolve(MARK);
    return Files.exists(mark) ? Optional.of(Files.readAllBytes(mark)) : Optional.empty();
  }

  @Override
  public void endSlot(long slot, byte[] mark) throws IOException {
    for (String word : unwritten) {
      Files.writeString(home.resolve(word), word);
    }
    unwritten.clear();
    if (hasMarks) {
      Path next = Files.write(home.resolve(MARK + ".next"), mark);
      Files.move(next, home.resolve(MARK), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  @Override
  public void linkInto(Path directory) throws IOException {
    linkAll(home, directory);
  }

  @Override
  public void restoreFrom(Path directory) throws IOException {
    restores.incrementAndGet();
    for (Path file : filesIn(home)) {
      Files.delete(file);
    }
    linkAll(directory, home);
    words();
  }

  private static void linkAll(Path from, Path to) throws IOException {
    for (Path file : filesIn(from)) {
      DiskState.linkOrCopy(file, to.resolve(file.getFileName()));
    }
  }
}

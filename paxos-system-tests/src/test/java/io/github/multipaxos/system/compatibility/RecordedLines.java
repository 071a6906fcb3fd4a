package io.github.multipaxos.system.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares what the product offers with the record of what it has offered, one fact per line.
 *
 * <p>A record is the files of one name in several directories. Each directory that is named after a
 * release has what that release added, and {@code added} has what came after the last one.
 */
final class RecordedLines {

  static final Path ROOT = Path.of("src/test/resources/compatibility");
  private static final Path ADDED = ROOT.resolve("added");

  private RecordedLines() {}

  /** Returns the lines of a record. */
  static Set<String> of(String file) throws IOException {
    Set<String> lines = new TreeSet<>();
    try (Stream<Path> releases = Files.list(ROOT)) {
      for (Path part : releases.map(it -> it.resolve(file)).filter(Files::exists).toList()) {
        lines.addAll(Files.readAllLines(part));
      }
    }
    lines.remove("");
    return lines;
  }

  /** Fails if a line of the record is not among the observed ones, or the other way round. */
  static void check(String file, Collection<String> observed) throws IOException {
    Set<String> gone = of(file);
    Set<String> unrecorded = new TreeSet<>(observed);
    unrecorded.removeAll(gone);
    gone.removeAll(Set.copyOf(observed));
    if (!gone.isEmpty()) {
      throw new AssertionError(
          "Users rely on these lines of "
              + file
              + ", which are gone or have changed:"
              + block(gone)
              + (unrecorded.isEmpty() ? "" : "These lines are new:" + block(unrecorded))
              + "Restore the old form in the product. If the break is meant, delete these lines from"
              + " the recorded files, and give the changelog an upgrade step.");
    }
    if (!unrecorded.isEmpty()) {
      throw new AssertionError(
          "These lines are new:"
              + block(unrecorded)
              + "If every later release can keep them, add them to paxos-system-tests/"
              + ADDED.resolve(file));
    }
  }

  private static String block(Set<String> lines) {
    return "\n\n" + String.join("\n", lines) + "\n\n";
  }
}

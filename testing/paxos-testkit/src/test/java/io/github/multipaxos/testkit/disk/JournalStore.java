package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.DiskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;

/** A store of one file, to which each write appends a line. An incomplete line does not count. */
final class JournalStore extends Tallies {

  private static final String JOURNAL = "journal";

  /** Shows whose directory it is. No restore touches it, so no power cut may take it away. */
  private static final String OWNER = "owner";

  private final Path journal = directory.resolve(JOURNAL);

  JournalStore(Path directory, Flaw flaw) {
    super(directory, flaw);
  }

  @Override
  public Optional<byte[]> open() throws IOException {
    if (Files.exists(journal) && !Files.exists(directory.resolve(OWNER))) {
      throw new IOException("the directory belongs to somebody else");
    }
    Files.writeString(directory.resolve(OWNER), "tallies");
    String text = Files.exists(journal) ? Files.readString(journal) : "";
    String whole = text.substring(0, text.lastIndexOf('\n') + 1);
    if (whole.length() < text.length()) {
      Files.writeString(journal, whole);
    }
    String mark = "";
    for (String line : whole.lines().toList()) {
      String[] parts = line.split(";", -1);
      load(parts[0]);
      mark = parts[1].isEmpty() ? mark : parts[1];
    }
    return parseMark(mark);
  }

  @Override
  void write(Map<Long, Long> changes, String mark) throws IOException {
    String between = flaw == Flaw.MARK_APART ? ";\n;" : ";";
    Files.writeString(
        journal,
        format(changes) + between + mark + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  @Override
  public void linkInto(Path target) throws IOException {
    if (flaw == Flaw.LINKS_GROWING_FILE) {
      DiskState.linkOrCopy(journal, target.resolve(JOURNAL));
    } else if (flaw != Flaw.LINKS_TOO_LITTLE) {
      Files.writeString(target.resolve(JOURNAL), format(counters()) + ";\n");
    }
  }

  @Override
  public void restoreFrom(Path source) throws IOException {
    written.clear();
    Files.deleteIfExists(journal);
    Path received = source.resolve(JOURNAL);
    if (!Files.exists(received)) {
      return;
    }
    if (flaw == Flaw.APPENDS_TO_RECEIVED_FILE) {
      DiskState.linkOrCopy(received, journal);
    } else {
      Files.copy(received, journal);
    }
    var _ = open();
  }
}

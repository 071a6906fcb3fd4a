package io.github.multipaxos.testkit.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * Decides whether processes advance. They do if a look finds something that no earlier look has: a
 * value of a measure, or a kind of line in the log of a running {@link Child}.
 *
 * <p>Lines that differ only in words with digits are of one kind. So a cluster that repeats its
 * warnings, or holds election after election, soon shows nothing new. CPU time never counts.
 */
final class Progress {

  /** The number of looks in a row that may find nothing new. */
  static final int PATIENCE = 18;

  private static final int MAX_BYTES_OF_A_LOOK = 1 << 20;
  private static final Pattern WORD_WITH_DIGIT = Pattern.compile("\\b[a-zA-Z_]*+\\d\\w*+");

  private final List<Callable<?>> measures;
  private final Set<String> seen = new HashSet<>();
  private final Map<Path, Long> positions = new HashMap<>();
  private final Map<Path, String> lastLines = new TreeMap<>();
  private final List<String> lastValues = new ArrayList<>();
  private String lastNews = "none";
  private int idleLooks;

  Progress(List<Callable<?>> measures) {
    this.measures = measures;
  }

  void look() {
    idleLooks++;
    Child.logsOfRunning().forEach(this::read);
    lastValues.clear();
    measures.forEach(this::measure);
  }

  boolean hasStopped() {
    return idleLooks >= PATIENCE;
  }

  private void measure(Callable<?> measure) {
    try {
      Object value = measure.call();
      lastValues.add(String.valueOf(value));
      for (Object each : value instanceof Collection<?> all ? all : List.of("" + value)) {
        note(measures.indexOf(measure) + " " + each, "" + each);
      }
    } catch (Exception e) { // A process that starts, or is stuck, may not answer.
      lastValues.add(e.toString());
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void read(Path log) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      long end = file.length();
      long known = positions.getOrDefault(log, 0L);
      // A file that has shrunk belongs to a new process.
      long start = Math.max(known <= end ? known : 0, end - MAX_BYTES_OF_A_LOOK);
      byte[] bytes = new byte[(int) (end - start)];
      file.seek(start);
      file.readFully(bytes);
      int whole = bytes.length;
      while (whole > 0 && bytes[whole - 1] != '\n') {
        whole--;
      }
      positions.put(log, start + whole);
      List<String> lines = new String(bytes, 0, whole, UTF_8).lines().toList();
      // After skipped bytes, the first line may lack its beginning.
      for (String line : lines.subList(start > known && whole > 0 ? 1 : 0, lines.size())) {
        lastLines.put(log, line);
        String kind = WORD_WITH_DIGIT.matcher(line).replaceAll("0");
        note(log + " " + kind, log.getFileName() + ": " + line);
      }
    } catch (IOException e) {
      lastLines.put(log, e.toString());
    }
  }

  private void note(String key, String news) {
    if (seen.add(key)) {
      lastNews = news;
      idleLooks = 0;
    }
  }

  /** Says what was last seen. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("the last progress: " + lastNews);
    lastValues.forEach(it -> text.append("\nlast measured: ").append(it));
    lastLines.forEach(
        (log, line) ->
            text.append("\nlast line of ").append(log.getFileName()).append(": ").append(line));
    return text.toString();
  }
}

package io.github.multipaxos.log.tool;

import io.github.multipaxos.model.ClusterId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The reports ({@code origin.txt}) of a cluster's earlier disaster recoveries, read from the data
 * directories of its surviving members. Each recovery renames the cluster. No earlier name may be
 * used again, because old members that still use that name could then connect.
 */
public final class PastRecoveries {

  /** Precedes each name in a report. Every release reads it, so it is part of the stored format. */
  public static final String OF_CLUSTER = " of cluster ";

  private static final Pattern NAME = Pattern.compile(OF_CLUSTER + "(\\S+)");

  private final List<String> records = new ArrayList<>();

  /** Reads the reports in these directories. @throws IOException if a report cannot be read */
  public static PastRecoveries in(List<Path> directories) throws IOException {
    PastRecoveries past = new PastRecoveries();
    for (Path directory : directories) {
      Path record = directory.resolve(NewCluster.ORIGIN);
      if (Files.exists(record)) {
        past.records.add(Files.readString(record));
      }
    }
    return past;
  }

  /** Returns whether the cluster has used the given name before, according to the reports. */
  public boolean haveUsed(ClusterId name) {
    return records.stream()
        .flatMap(record -> NAME.matcher(record).results())
        .anyMatch(found -> found.group(1).equals(name.toString()));
  }

  /** Returns the text of all earlier reports, to be appended to the new one. */
  public String text() {
    StringBuilder text = new StringBuilder();
    records.forEach(record -> text.append("\nearlier recovery\n").append(record));
    return text.toString();
  }
}

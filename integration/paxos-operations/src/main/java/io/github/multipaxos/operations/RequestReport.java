package io.github.multipaxos.operations;

import static io.github.multipaxos.operations.StateReport.number;

import io.github.multipaxos.client.timing.RequestTimes;
import io.github.multipaxos.client.timing.RequestType;
import io.github.multipaxos.client.timing.RequestType.Times;
import io.github.multipaxos.operations.text.TerminalText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The types of requests that have recently taken the most time, as JSON and as text. */
final class RequestReport {

  /** So many types of each thread are listed, and also the one with the longest request. */
  private static final int MAX_TYPES = 10;

  private record Row(RequestType type, Times times, double share) {

    long meanMicros() {
      return times.runningNanos() / Math.max(1, times.runs()) / 1000;
    }

    long maxMicros() {
      return times.maxNanos() / 1000;
    }

    long meanWaitMicros() {
      return times.waitingNanos() / Math.max(1, times.waits()) / 1000;
    }
  }

  private final List<Row> rows = new ArrayList<>();

  RequestReport(RequestTimes all) {
    Map<String, List<Row>> byThread = new LinkedHashMap<>();
    for (RequestType type : all.types()) {
      Times recent = all.recent(type);
      if (recent.runs() > 0 || recent.waits() > 0 || recent.runningNanos() > 0) {
        byThread
            .computeIfAbsent(type.thread(), any -> new ArrayList<>())
            .add(new Row(type, recent, 0));
      }
    }
    byThread.values().forEach(this::addBusiest);
  }

  private void addBusiest(List<Row> ofThread) {
    ofThread.sort(Comparator.comparingLong(it -> -it.times.runningNanos()));
    long sum = Math.max(1, ofThread.stream().mapToLong(it -> it.times.runningNanos()).sum());
    Row slowest = Collections.max(ofThread, Comparator.comparingLong(Row::maxMicros));
    for (int rank = 0; rank < ofThread.size(); rank++) {
      Row row = ofThread.get(rank);
      if (rank < MAX_TYPES || row.equals(slowest)) {
        rows.add(new Row(row.type, row.times, (double) row.times.runningNanos() / sum));
      }
    }
  }

  List<Map<String, Object>> json() {
    return rows.stream().map(RequestReport::json).toList();
  }

  private static Map<String, Object> json(Row row) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("type", row.type.name());
    json.put("thread", row.type.thread());
    json.put("count", row.times.runs());
    json.put("share", Math.round(row.share * 1000) / 1000.0);
    json.put("meanMicros", row.meanMicros());
    json.put("maxMicros", row.maxMicros());
    if (row.times.waits() > 0) {
      json.put("meanWaitMicros", row.meanWaitMicros());
    }
    return json;
  }

  /** Returns an empty text if there were no requests. */
  String text() {
    return rows.isEmpty()
        ? ""
        : "\nrequests of the last "
            + RequestType.RECENT_MINUTES
            + " minutes, by their share of the thread's work (for the queries of other members, ask those):\n"
            + TerminalText.table(
                List.of("REQUEST", "THREAD", "COUNT", "SHARE", "MEAN", "MAX", "MEAN WAIT"),
                rows.stream().map(RequestReport::cells).toList());
  }

  private static List<String> cells(Row row) {
    return List.of(
        row.type.name(),
        row.type.thread(),
        number(row.times.runs()),
        Math.round(row.share * 100) + "%",
        millis(row.meanMicros()),
        millis(row.maxMicros()),
        row.times.waits() > 0 ? millis(row.meanWaitMicros()) : "-");
  }

  private static String millis(long micros) {
    String format = micros < 1000 ? "%.3f ms" : micros < 100_000 ? "%.1f ms" : "%,.0f ms";
    return String.format(Locale.ROOT, format, micros / 1000.0);
  }
}

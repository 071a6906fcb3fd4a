package io.github.multipaxos.operations;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Notes calls without their content, and each kind at most every ten seconds. Thread-safe. */
final class CallLog {

  /** Stands for a name that is only what somebody has typed. */
  static final String UNKNOWN = "-";

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Kind(String type, int status) {}

  private static final class Count {
    private long nextNanos;
    private long omitted;
  }

  private final Consumer<String> log;
  private final LongSupplier nanos;
  private final Map<Kind, Count> counts = new HashMap<>();

  CallLog(Consumer<String> log, LongSupplier nanos) {
    this.log = log;
    this.nanos = nanos;
  }

  synchronized void note(String group, String type, int status, String client) {
    long now = nanos.getAsLong();
    Kind kind = new Kind(type, status);
    Count count = counts.get(kind);
    if (count == null) {
      count = new Count();
      counts.put(kind, count);
    } else if (now - count.nextNanos < 0) {
      count.omitted++;
      return;
    }
    log.accept(
        "answers a call group=%s type=%s status=%s client=%s omitted=%s"
            .formatted(group, type, status, client, count.omitted));
    count.nextNanos = now + PAUSE_NANOS;
    count.omitted = 0;
  }
}

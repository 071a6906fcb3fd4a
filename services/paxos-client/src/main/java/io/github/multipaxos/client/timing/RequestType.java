package io.github.multipaxos.client.timing;

import io.github.multipaxos.wrapper.CommandTimer;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The counts of one type of requests, either on the thread that applies or in the pool of queries.
 * One thread at a time writes them, without a lock. Any thread may read them, and may then see only
 * a part of the latest request.
 */
public final class RequestType {

  /** Stands for a time that was not measured. */
  public static final long UNKNOWN = CommandTimer.UNKNOWN;

  /** The code of an outcome that has none. */
  public static final String NO_CODE = "none";

  /** The recent counts cover at most so many minutes, and at least one less. */
  public static final int RECENT_MINUTES = 5;

  /** An application can make up any number of codes, so further ones share one count. */
  static final int MAX_CODES = 16;

  private static final String OTHER_CODE = "other";
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The times of some requests. Only those that this member has taken have a time of waiting. */
  public record Times(long runs, long runningNanos, long maxNanos, long waits, long waitingNanos) {}

  /** How many requests have had one outcome with one code. */
  public static final class Tally {
    private final RequestOutcome outcome;
    private final String code;
    private long count;

    private Tally(RequestOutcome outcome, String code) {
      this.outcome = outcome;
      this.code = code;
    }

    public RequestOutcome outcome() {
      return outcome;
    }

    public String code() {
      return code;
    }

    public long count() {
      VarHandle.acquireFence();
      return count;
    }
  }

  private static final class Sums {
    final long beganNanos;
    long runs;
    long runningNanos;
    long maxNanos;
    long waits;
    long waitingNanos;

    Sums(long beganNanos) {
      this.beganNanos = beganNanos;
    }

    void add(long waiting, long running) {
      if (running != UNKNOWN) {
        runs++;
        addRunning(running, running);
      }
      if (waiting != UNKNOWN) {
        waits++;
        waitingNanos += waiting;
      }
    }

    void addRunning(long nanos, long wholeRunNanos) {
      runningNanos += nanos;
      maxNanos = Math.max(maxNanos, wholeRunNanos);
    }
  }

  private final String name;
  private final boolean isPooled;
  private final Sums total = new Sums(0);
  private final Tally successes = new Tally(RequestOutcome.SUCCESS, NO_CODE);
  private final LineLimit slowLines = new LineLimit();
  private final LineLimit endedLines = new LineLimit();
  private volatile Tally[] tallies = {successes};
  private volatile Sums[] minutes = {}; // the newest is first
  private int codes;

  RequestType(String name, boolean isPooled) {
    this.name = name;
    this.isPooled = isPooled;
  }

  public String name() {
    return name;
  }

  /** Returns where the requests run: {@code apply} or {@code pool}. */
  public String thread() {
    return isPooled ? "pool" : "apply";
  }

  boolean isPooled() {
    return isPooled;
  }

  LineLimit slowLines() {
    return slowLines;
  }

  LineLimit endedLines() {
    return endedLines;
  }

  /** Counts a request. Either time may be {@link #UNKNOWN}. */
  void add(RequestOutcome outcome, String code, long waiting, long running, long nowNanos) {
    (outcome == RequestOutcome.SUCCESS ? successes : tallyOf(outcome, code)).count++;
    total.add(waiting, running);
    minuteAt(nowNanos).add(waiting, running);
    VarHandle.releaseFence();
  }

  /** Adds the time for which a request has gone on running after it was counted. */
  void addRest(long restNanos, long wholeRunNanos, long nowNanos) {
    total.addRunning(restNanos, wholeRunNanos);
    minuteAt(nowNanos).addRunning(restNanos, wholeRunNanos);
    VarHandle.releaseFence();
  }

  private Tally tallyOf(RequestOutcome outcome, String code) {
    Tally[] known = tallies;
    for (Tally tally : known) {
      if (tally.outcome == outcome && tally.code.equals(code)) {
        return tally;
      }
    }
    // The library has only a few codes of rejections.
    if (outcome == RequestOutcome.REFUSED && !code.equals(OTHER_CODE)) {
      if (codes == MAX_CODES) {
        return tallyOf(outcome, OTHER_CODE);
      }
      codes++;
    }
    Tally[] more = Arrays.copyOf(known, known.length + 1);
    more[known.length] = new Tally(outcome, code);
    tallies = more;
    return more[known.length];
  }

  private Sums minuteAt(long nowNanos) {
    Sums[] known = minutes;
    if (known.length > 0 && nowNanos - known[0].beganNanos < MINUTE_NANOS) {
      return known[0];
    }
    Sums[] next = new Sums[Math.min(known.length + 1, RECENT_MINUTES)];
    next[0] = new Sums(nowNanos);
    System.arraycopy(known, 0, next, 1, next.length - 1);
    minutes = next;
    return next[0];
  }

  /** Returns the count of successes, followed by those of the other outcomes so far. */
  public List<Tally> tallies() {
    return List.of(tallies);
  }

  /** Returns the times since the start of the replica. */
  public Times total() {
    return sum(List.of(total));
  }

  Times recent(long nowNanos) {
    return sum(
        Arrays.stream(minutes)
            .filter(it -> nowNanos - it.beganNanos < RECENT_MINUTES * MINUTE_NANOS)
            .toList());
  }

  private static Times sum(List<Sums> parts) {
    VarHandle.acquireFence();
    Sums all = new Sums(0);
    for (Sums part : parts) {
      all.runs += part.runs;
      all.addRunning(part.runningNanos, part.maxNanos);
      all.waits += part.waits;
      all.waitingNanos += part.waitingNanos;
    }
    return new Times(all.runs, all.runningNanos, all.maxNanos, all.waits, all.waitingNanos);
  }
}

package io.github.multipaxos.replica.capacity;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.StateStatistics.Failures;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.table.store.EndedSessions;
import io.github.multipaxos.table.store.Finding;
import io.github.multipaxos.table.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** The warnings about the failed calls, the parked timers and the size of tables. Thread-safe. */
public final class TableWarnings {

  private static final long FAILURE_MILLIS = Duration.ofHours(1).toMillis();
  private static final long OVERDUE_SECONDS = 10;

  private static final String REPAIR =
      ". To turn the exception into a RefusedException is safe, unless the state machine catches"
          + " it or it retries a timer. A repair that changes the effect of the call"
          + " needs a command version, because members run old commands again"
          + " (docs/use/replica.md#repair-a-failing-command)";

  private record Kind(String call, Class<?> exception) {}

  private record Label(String command, String exception) {}

  /** Each label is a series in the metrics, so the kinds after the first ones share one. */
  private static final int MAX_LABELS = 100;

  private static final Label OTHER = new Label("other", "other");

  private final Store<?> store;
  private final Map<Label, Long> counts = new LinkedHashMap<>();

  /** One for each class of command and of exception, so that a frequent bug hides no other. */
  private final Map<Kind, RareWarning> logs = new HashMap<>();

  private final Set<String> loggedFindings = new HashSet<>();
  private volatile ProcessHeap heap = ProcessHeap.OF_JVM;
  private volatile HeapRoom room = heap.newRoom();
  private volatile LongSupplier wallMillis = System::currentTimeMillis;
  private boolean isRunning;
  private long failures;
  private String lastCall = "";
  private Class<?> lastException = Exception.class;
  private long lastMillis;

  /** Since when every request has left due timers behind. Only the thread that applies uses it. */
  private long behindSinceMillis = Timers.NONE;

  private volatile boolean areTimersOverdue;

  public TableWarnings(Store<?> store) {
    this.store = store;
  }

  ProcessHeap heap() {
    return heap;
  }

  HeapRoom room() {
    return room;
  }

  /** Replaces the heap of the JVM, before a replica is made of the machine. */
  public void useHeap(ProcessHeap heap) {
    this.heap = heap;
    this.room = heap.newRoom();
  }

  /** Replaces the wall clock of the system with that of the node. */
  public void useClock(LongSupplier wallMillis) {
    this.wallMillis = wallMillis;
  }

  List<Store.Size> sizesInHeap() {
    return store.backing().isOnDisk() ? List.of(store.residentSize()) : store.sizes();
  }

  /** The copies of a machine that tests and simulations run are never running, and log nothing. */
  public synchronized void setRunning(boolean isRunning) {
    this.isRunning = isRunning;
    heap.setRunning(this, isRunning);
  }

  public void onFailure(Class<?> command, Throwable cause, Moment at) {
    onFailure("the command " + command.getName(), command.getName(), "", cause, at);
  }

  public void onFailure(String call, String consequence, Throwable cause, Moment at) {
    onFailure(call, call, consequence, cause, at);
  }

  private synchronized void onFailure(
      String call, String label, String consequence, Throwable cause, Moment at) {
    Label own = new Label(label, cause.getClass().getName());
    counts.merge(
        counts.size() < MAX_LABELS || counts.containsKey(own) ? own : OTHER, 1L, Long::sum);
    failures++;
    lastCall = call;
    lastException = cause.getClass();
    lastMillis = at.timeMillis();
    if (isRunning) {
      logs.computeIfAbsent(
              new Kind(call, cause.getClass()), any -> new RareWarning(TableWarnings.class))
          .log(
              call
                  + " has thrown and is undone, and the replica goes on"
                  + ApplyFailure.hint(cause)
                  + consequence
                  + " slot="
                  + at.slot(),
              cause);
    }
  }

  /**
   * Returns the warning for a finding. The node does not log UNSAFE_STATE, so the first call does.
   */
  public synchronized NodeWarning of(Finding finding) {
    NodeWarning warning = NodeWarning.of(finding.code(), finding.message());
    if (isRunning
        && finding.code().equals(NodeWarning.UNSAFE_STATE)
        && loggedFindings.add(finding.kind())) {
      AsyncLogger.of(TableWarnings.class).warn("{}", warning, finding.cause());
    }
    return warning;
  }

  /** Notes whether a request has left timers that are due. */
  public void afterTimers(boolean isBehind, Moment at) {
    if (isBehind || behindSinceMillis != Timers.NONE) {
      behindSinceMillis = isBehind ? Math.min(behindSinceMillis, at.timeMillis()) : Timers.NONE;
      areTimersOverdue = isBehind && at.timeMillis() - behindSinceMillis >= OVERDUE_SECONDS * 1000;
    }
  }

  /** Returns the failures by kind, in the order in which each kind first occurred. */
  public synchronized List<Failures> failures() {
    return counts.entrySet().stream()
        .map(it -> Failures.of(it.getKey().command(), it.getKey().exception(), it.getValue()))
        .toList();
  }

  public List<NodeWarning> all() {
    List<NodeWarning> all = new ArrayList<>();
    addFailures(all);
    List<Store.Size> own = store.sizes();
    addParked(own, all);
    if (areTimersOverdue) {
      all.add(
          NodeWarning.of(
              NodeWarning.TIMERS_OVERDUE,
              "for "
                  + OVERDUE_SECONDS
                  + " seconds, each request has left timers due, so timers are late."
                  + " Unless a backlog is draining, look for handlers that"
                  + " schedule each other without a pause, or that add to full tables"));
    }
    if (sizesInHeap().stream().anyMatch(it -> it.rows() > 0 || !store.backing().isOnDisk())) {
      heap.warning().ifPresent(all::add);
    }
    return all;
  }

  private static void addParked(List<Store.Size> sizes, List<NodeWarning> all) {
    List<String> timers = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    for (Store.Size it : sizes) {
      if (it.parked() > 0 && it.place().equals(EndedSessions.NAME)) {
        texts.add(
            "calls of onSessionEnd() are parked, because they have thrown: "
                + it.parked()
                + ". Remove the cause, and deploy a new command version, which tries them again");
      } else if (it.parked() > 0) {
        timers.add(it.parked() + " of " + it.place());
      }
    }
    if (!timers.isEmpty()) {
      texts.add(
          "timers are parked, because their handler has thrown or their deadline is Long.MAX_VALUE: "
              + String.join(", ", timers)
              + ". parked() lists them, and a command can schedule or cancel them");
    }
    if (!texts.isEmpty()) {
      all.add(NodeWarning.of(NodeWarning.TIMERS_PARKED, String.join("; ", texts)));
    }
  }

  /** The message of the exception is left out, because it may quote the data of users. */
  private synchronized void addFailures(List<NodeWarning> all) {
    if (failures > 0 && wallMillis.getAsLong() - lastMillis < FAILURE_MILLIS) {
      all.add(
          NodeWarning.of(
              NodeWarning.APPLY_FAILED,
              "calls that have thrown and were undone since this replica started: "
                  + failures
                  + ". The last was "
                  + lastCall
                  + ", with a "
                  + lastException.getName()
                  + "; the log has a stack trace"
                  + REPAIR));
    }
  }
}

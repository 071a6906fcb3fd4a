package io.github.multipaxos.replica;

import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader task that passes the rows of a table to a consumer, and then has them removed (rule
 * TB12).
 *
 * @param <V> the type of the rows
 */
final class Outbox<V> implements LeaderTask {

  private static final int BATCH_ROWS = 100;

  /** As many as a leader keeps hashes for followers that lag. */
  private static final int MAX_VERSIONS = 512;

  private static final long POLL_MILLIS = 100;
  private static final long RETRY_MILLIS = 1000;
  private static final Duration HANGS_AFTER = Duration.ofMinutes(1);
  private static final String HANGING =
      "its consumer has not returned for a minute; give its calls a timeout";
  private static final String UNCONFIRMED =
      "no majority of the replicas has confirmed them for a minute; look for members that lag."
          + " If the leader warns NOT_COMPARED, finish the deployment or transfer the leadership";

  /**
   * What the state machine knows about the table.
   *
   * @param isDeclared whether its keys are known to rise
   * @param confirmedSlot the last slot at which a majority of the replicas had the same state
   * @param hashListeners are called with each slot that will be compared, while its state is live
   */
  record Source(
      String name,
      boolean isDeclared,
      LongSupplier confirmedSlot,
      Set<LongConsumer> hashListeners) {}

  /** The rows of the table after a slot. */
  record Version<V>(Table<Long, V> rows, long slot) {}

  /** A local read is enough: it shows only chosen rows, and an old one only repeats some. */
  interface Reader<V> {
    Future<Version<V>> read();
  }

  /** A step that has not ended, and what to say if it takes too long. */
  private record Wait(long sinceNanos, String problem) {}

  private final Source source;
  private final Supplier<Table<Long, V>> liveRows;
  private final Reader<V> reader;
  private final LongFunction<Future<?>> remove;
  private final Delivery<V> consumer;
  private final RareWarning log = new RareWarning(Replica.class);

  /**
   * The rows by slot. It has every slot that is compared, because equal states at one slot prove
   * nothing about the rows of an earlier or a later one. Guarded by this.
   */
  private final NavigableMap<Long, Table<Long, V>> versions = new TreeMap<>();

  /** The oldest slot with rows that is not confirmed, and when it was read. */
  private long awaitedSlot;

  private long awaitedNanos;
  private volatile int waitingRows;
  private volatile @Nullable String problem;
  private volatile @Nullable Wait wait;

  Outbox(
      Source source,
      Supplier<Table<Long, V>> liveRows,
      Reader<V> reader,
      LongFunction<Future<?>> remove,
      Delivery<V> consumer) {
    this.source = source;
    this.liveRows = liveRows;
    this.reader = reader;
    this.remove = remove;
    this.consumer = consumer;
  }

  String name() {
    return source.name;
  }

  @Override
  public void run(Grant grant) throws InterruptedException {
    // A grant can be invalid for a moment within its term, and the task would not be run again.
    Future<Void> lost = grant.lost();
    LongConsumer onHashed = slot -> keep(new Version<>(liveRows.get(), slot));
    source.hashListeners.add(onHashed);
    try {
      while (!lost.isDone()) {
        Thread.sleep(deliverOnce(grant, lost));
      }
    } finally {
      problem = null; // the next leader has the rows now
      wait = null;
      awaitedSlot = 0;
      source.hashListeners.remove(onHashed);
      forgetThrough(Long.MAX_VALUE);
    }
  }

  /** Returns for how many milliseconds to wait before the next batch. */
  private long deliverOnce(Grant grant, Future<Void> lost) throws InterruptedException {
    String step = "reading it";
    try {
      Table<Long, V> batch = nextBatch();
      if (batch == null) {
        problem = null;
        return POLL_MILLIS;
      }
      step = "its consumer";
      call(batch, grant);
      // A consumer may return early when the end of the term interrupts it.
      if (!grant.isValid()) {
        return POLL_MILLIS;
      } else if (Thread.interrupted()) {
        throw new InterruptedException("the consumer has returned with its thread interrupted");
      }
      long lastKey = batch.lastKey();
      if (!source.isDeclared) {
        Version<V> now = read();
        if (now.rows.headMap(lastKey, true).size() > batch.size()) {
          forgetThrough(now.slot); // the command would remove a row that the consumer has not got
          return POLL_MILLIS;
        }
      }
      step = "the command that removes its delivered rows";
      remove.apply(lastKey).get();
      step = "the check that the command has removed them";
      if (!read().rows.headMap(lastKey, true).isEmpty()) {
        throw new IllegalStateException(
            "the outbox still has a key up to "
                + lastKey
                + "; let the command call headMap(key, true).clear()");
      }
      onRemoved(lastKey);
      problem = null;
      return 0;
    } catch (Exception | Error e) {
      if (grant.isValid()) {
        Thread.interrupted(); // the term goes on, so only the consumer can have interrupted
      } else if (e instanceof InterruptedException interrupt) {
        throw interrupt;
      }
      Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
      if (!lost.isDone()) {
        // Only the log has the message of the exception, which may name a password or a user's
        // data.
        problem = step + " fails with a " + cause.getClass().getName() + "; the log has the cause";
        log.log(
            "the outbox " + name() + " is tried again each second, since " + step + " fails",
            cause);
      }
      return RETRY_MILLIS;
    }
  }

  /** Returns the first confirmed rows, or null if there are none. */
  private @Nullable Table<Long, V> nextBatch() throws InterruptedException, ExecutionException {
    Version<V> now = read();
    long confirmedSlot = source.confirmedSlot.getAsLong();
    if (now.rows.isEmpty()) {
      forgetThrough(now.slot);
      awaitedSlot = 0;
    } else if (awaitedSlot <= confirmedSlot) {
      keep(now); // a leader that nobody can contradict counts as confirmed at any slot
      awaitedSlot = now.slot;
      awaitedNanos = System.nanoTime();
    }
    wait = awaitedSlot <= confirmedSlot ? null : new Wait(awaitedNanos, UNCONFIRMED);
    Table<Long, V> confirmed = rowsAt(confirmedSlot);
    return confirmed == null || confirmed.isEmpty() ? null : first(confirmed);
  }

  private synchronized void keep(Version<V> version) {
    versions.put(version.slot, version.rows);
    if (versions.size() > MAX_VERSIONS) {
      versions.pollFirstEntry();
    }
  }

  private synchronized @Nullable Table<Long, V> rowsAt(long slot) {
    Map.Entry<Long, Table<Long, V>> found = versions.floorEntry(slot);
    if (found == null) {
      return null;
    }
    forgetThrough(found.getKey() - 1);
    return found.getValue();
  }

  private synchronized void forgetThrough(long slot) {
    versions.headMap(slot, true).clear();
  }

  private synchronized void onRemoved(long lastKey) {
    versions.replaceAll((slot, rows) -> rows.tailMap(lastKey, false));
  }

  private Version<V> read() throws InterruptedException, ExecutionException {
    Version<V> now = reader.read().get();
    waitingRows = now.rows.size();
    return now;
  }

  private static <V> Table<Long, V> first(Table<Long, V> rows) {
    Iterator<Long> keys = rows.keySet().iterator();
    for (int skipped = 0; skipped < BATCH_ROWS && keys.hasNext(); skipped++) {
      keys.next();
    }
    return keys.hasNext() ? rows.headMap(keys.next()) : rows;
  }

  private void call(Table<Long, V> batch, Grant grant) throws Exception {
    wait = new Wait(System.nanoTime(), HANGING);
    try {
      consumer.deliver(batch, grant);
    } finally {
      wait = null;
    }
  }

  /** Returns why rows wait or could be lost. Called by any thread. */
  List<NodeWarning> warnings() {
    List<NodeWarning> all = new ArrayList<>();
    Wait current = wait;
    boolean hangs =
        current != null && System.nanoTime() - current.sinceNanos > HANGS_AFTER.toNanos();
    String why = current != null && hangs ? current.problem : problem;
    if (why != null) {
      all.add(
          NodeWarning.of(
              NodeWarning.DELIVERY_FAILED,
              "the outbox " + name() + " keeps " + waitingRows + " rows, because " + why));
    }
    if (!source.isDeclared) {
      all.add(
          NodeWarning.of(
              NodeWarning.UNSAFE_STATE,
              "nothing keeps a command from putting a row below a delivered key of "
                  + name()
                  + ", where it would be lost; call declareOutbox() in the constructor of the"
                  + " state machine"));
    }
    return all;
  }
}

package io.github.multipaxos.replica.outbox;

import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.replica.Delivery;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.EndedVersionException;
import io.github.multipaxos.table.store.StoredBytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
public final class Outbox<V> implements LeaderTask {

  /** A receiver that takes 1 MiB then has room for a format that is larger than ours. */
  private static final int BATCH_BYTES = 256 << 10;

  /** So many batches may be delivered during one removal. A successor would deliver them again. */
  private static final int MAX_AHEAD = 16;

  private static final long POLL_MILLIS = 100;
  private static final long RETRY_MILLIS = 1000;
  private static final Duration HANGS_AFTER = Duration.ofMinutes(1);
  private static final String REMOVAL = "the command that removes its delivered rows";
  private static final String HANGING = " has not returned for a minute; give its calls a timeout";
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
  public record Source(
      String name,
      String storedName,
      boolean isDeclared,
      LongSupplier confirmedSlot,
      Set<LongConsumer> hashListeners) {}

  /** The rows of the table after a slot. */
  public record Version<V>(Table<Long, V> rows, long slot) {}

  /** A local read is enough: it shows only chosen rows, and an old one only repeats some. */
  public interface Reader<V> {
    Future<Version<V>> read();
  }

  private record Removing(long lastKey, Future<?> done) {}

  /** A step that has not ended, and what to say if it takes too long. */
  private record Wait(long sinceNanos, String problem) {}

  private final Source source;
  private final Supplier<Table<Long, V>> liveRows;
  private final Reader<V> reader;
  private final LongFunction<Future<?>> remove;
  private final Delivery<V> consumer;
  private final RareWarning log = new RareWarning(Replica.class);

  private final ComparedRows<V> versions = new ComparedRows<>();
  private final BatchSize size;

  /** The last key that this term has delivered; null once its row is known to be removed. */
  private @Nullable Long deliveredKey;

  /** The batches that were delivered since the last removal began. */
  private int ahead;

  private @Nullable Removing removing;
  private boolean hasRemovalFailed;

  /** What the task is doing, for the message of a failure. */
  private String step = "";

  /** The oldest slot with rows that is not confirmed, and when it was read. */
  private long awaitedSlot;

  private long awaitedNanos;
  private volatile int waitingRows;
  private volatile @Nullable String problem;
  private volatile @Nullable Wait wait;

  public Outbox(
      Source source,
      Supplier<Table<Long, V>> liveRows,
      Reader<V> reader,
      LongFunction<Future<?>> remove,
      Delivery<V> consumer,
      int maxRows) {
    this.size = new BatchSize(maxRows, System.nanoTime());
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
    LongConsumer onHashed = slot -> versions.keep(slot, liveRows.get());
    source.hashListeners.add(onHashed);
    try {
      while (!lost.isDone()) {
        Thread.sleep(deliverOnce(grant, lost));
      }
    } finally {
      problem = null; // the next leader has the rows now
      wait = null;
      awaitedSlot = 0;
      deliveredKey = null;
      removing = null;
      ahead = 0;
      hasRemovalFailed = false;
      source.hashListeners.remove(onHashed);
      versions.forgetThrough(Long.MAX_VALUE);
    }
  }

  /** Returns for how many milliseconds to wait before the next batch. */
  private long deliverOnce(Grant grant, Future<Void> lost) throws InterruptedException {
    try {
      if (hasRemovalFailed) {
        var unused = read(); // The warning counts the rows that go on arriving.
      }
      removeDelivered(hasRemovalFailed || ahead >= MAX_AHEAD, grant);
      step = "reading it";
      Table<Long, V> batch = nextBatch();
      if (batch == null) {
        removeDelivered(/* waits= */ true, grant);
        problem = null;
        return deliveredKey == null || !grant.isValid() ? POLL_MILLIS : 0;
      }
      call(batch, grant);
      // A consumer may return early when the end of the term interrupts it.
      if (!grant.isValid()) {
        return POLL_MILLIS;
      } else if (Thread.interrupted()) {
        throw new InterruptedException("the consumer has returned with its thread interrupted");
      }
      long lastKey = batch.lastKey();
      if (source.isDeclared) {
        deliveredKey = lastKey;
        ahead++;
      } else {
        Version<V> now = read();
        if (now.rows.headMap(lastKey, true).size() > batch.size()) {
          versions.forgetThrough(
              now.slot); // the command would remove a row that the consumer has not got
          return POLL_MILLIS;
        }
        await(beginRemoval(lastKey));
      }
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
        String code = cause instanceof RejectedException it ? " (" + it.code() + ")" : "";
        problem =
            step + " fails with a " + cause.getClass().getName() + code + "; the log has the cause";
        log.log(
            "the outbox " + name() + " is tried again each second, since " + step + " fails",
            cause);
      }
      return RETRY_MILLIS;
    }
  }

  /** Keeps one removal under way while any delivered row is left. A failure repeats only that. */
  private void removeDelivered(boolean waits, Grant grant)
      throws InterruptedException, ExecutionException {
    Removing begun = removing;
    hasRemovalFailed = true; // This stays if anything below throws.
    if (begun == null && deliveredKey != null && grant.isValid()) {
      begun = beginRemoval(deliveredKey);
    }
    removing = null;
    if (begun != null && (waits || begun.done.isDone())) {
      await(begun);
      deliveredKey = Objects.equals(deliveredKey, begun.lastKey) ? null : deliveredKey;
      begun = deliveredKey != null && grant.isValid() ? beginRemoval(deliveredKey) : null;
    }
    removing = begun;
    hasRemovalFailed = false;
  }

  private Removing beginRemoval(long lastKey) {
    step = REMOVAL;
    ahead = 0;
    return new Removing(lastKey, remove.apply(lastKey));
  }

  private void await(Removing removal) throws InterruptedException, ExecutionException {
    step = REMOVAL;
    removal.done.get();
    step = "the check that the command has removed them";
    if (!read().rows.headMap(removal.lastKey, true).isEmpty()) {
      throw new IllegalStateException(
          "the outbox still has a key up to "
              + removal.lastKey
              + "; let the command call headMap(key, true).clear()");
    }
    versions.onRemoved(removal.lastKey);
  }

  /** Returns the first confirmed rows, or null if there are none. */
  private @Nullable Table<Long, V> nextBatch() throws InterruptedException, ExecutionException {
    // A read waits for the commands before it, so a backlog goes on without one.
    Table<Long, V> backlog =
        ahead > 0 || removing != null ? firstAt(source.confirmedSlot.getAsLong()) : null;
    if (backlog != null) {
      return backlog;
    }
    Version<V> now = read();
    long confirmedSlot = source.confirmedSlot.getAsLong();
    if (now.rows.isEmpty()) {
      versions.forgetThrough(now.slot);
      awaitedSlot = 0;
    } else if (awaitedSlot <= confirmedSlot) {
      versions.keep(
          now.slot,
          now.rows); // a leader that nobody can contradict counts as confirmed at any slot
      awaitedSlot = now.slot;
      awaitedNanos = System.nanoTime();
    }
    wait = awaitedSlot <= confirmedSlot ? null : new Wait(awaitedNanos, UNCONFIRMED);
    return firstAt(confirmedSlot);
  }

  private @Nullable Table<Long, V> firstAt(long confirmedSlot) {
    Table<Long, V> confirmed = versions.rowsAt(confirmedSlot);
    if (confirmed != null && deliveredKey != null) {
      confirmed = confirmed.tailMap(deliveredKey, false);
    }
    try {
      return confirmed == null || confirmed.isEmpty()
          ? null
          : StoredBytes.head(confirmed, size.rows(), BATCH_BYTES);
    } catch (EndedVersionException e) { // A later version has the same rows.
      versions.forgetThrough(confirmedSlot);
      return null;
    }
  }

  private Version<V> read() throws InterruptedException, ExecutionException {
    Version<V> now = reader.read().get();
    waitingRows = now.rows.size();
    return now;
  }

  private void call(Table<Long, V> batch, Grant grant) throws Exception {
    step =
        "its consumer, at the "
            + (batch.size() == 1 ? "key " : batch.size() + " rows from the key ")
            + batch.firstKey()
            + ",";
    wait = new Wait(System.nanoTime(), step + HANGING);
    try {
      consumer.deliver(batch, grant);
      size.onSuccess(System.nanoTime());
    } catch (Exception | Error e) {
      size.onFailure(batch.size(), System.nanoTime());
      throw e;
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

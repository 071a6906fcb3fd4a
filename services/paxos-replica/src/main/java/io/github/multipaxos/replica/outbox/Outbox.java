package io.github.multipaxos.replica.outbox;

import io.github.multipaxos.Grant;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.replica.capacity.Stall;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.EndedVersionException;
import io.github.multipaxos.table.store.StoredBytes;
import io.github.multipaxos.task.SteppedTask;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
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
public final class Outbox<V> implements SteppedTask {

  /** A receiver that takes 1 MiB then has room for a format that is larger than ours. */
  private static final int BATCH_BYTES = 256 << 10;

  /** So many batches may be delivered during one removal. A successor would deliver them again. */
  private static final int MAX_AHEAD = 16;

  private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();
  private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Duration HANGS_AFTER = Duration.ofMinutes(1);
  private static final String REMOVAL = "the command that removes its delivered rows";
  private static final String HANGING = " does not return; give its calls a timeout";
  private static final String UNCONFIRMED =
      "no majority of the replicas has confirmed them for a minute; look for members that lag."
          + " If the leader warns NOT_COMPARED, finish the deployment or transfer the leadership";

  private static final String SLOW =
      "none has been delivered for a minute. The leader or a majority lags or is overloaded; see"
          + " their status, and transfer the leadership if it is the leader alone";

  /**
   * What the state machine knows about the table.
   *
   * @param removals tells when this replica last applied a removal of delivered rows
   * @param confirmedSlot the last slot at which a majority of the replicas had the same state
   * @param hashListeners are called with each slot that will be compared, while its state is live
   */
  public record Source(
      String name,
      String storedName,
      Supplier<Stall.Steps> removals,
      LongSupplier confirmedSlot,
      Set<LongConsumer> hashListeners) {}

  /** The rows of the table after a slot. */
  public record Version<V>(Table<Long, V> rows, long slot) {}

  /**
   * What the task needs of its node.
   *
   * @param liveRows returns the rows; only the thread that applies may call it
   * @param reader reads the rows. A local read is enough: it shows only chosen rows, and an old one
   *     only repeats some
   * @param remove proposes the removal of the rows up to a key
   */
  public record Node<V>(
      Supplier<Table<Long, V>> liveRows,
      Supplier<CompletableFuture<Version<V>>> reader,
      LongFunction<CompletableFuture<?>> remove,
      LongSupplier nanos) {}

  /** The work that follows a result. Any failure in it ends the turn. */
  private interface Then<T> {
    Next with(T result) throws Exception;
  }

  private record Removing(long lastKey, CompletableFuture<?> done) {}

  /** A call of the consumer that has not ended, and what to say if it takes too long. */
  private record Wait(long sinceNanos, String problem) {}

  private final Source source;
  private final Node<V> node;
  private final Receiver<V> consumer;
  private final RareWarning log = new RareWarning(Outbox.class);
  private final ComparedRows<V> versions = new ComparedRows<>();
  private final LongConsumer onHashed;
  private final BatchSize size;
  private final Stall stall;

  private volatile int waitingRows;
  private volatile @Nullable String problem;
  private volatile @Nullable Wait call;
  private volatile boolean isUnconfirmed;

  public Outbox(Source source, Node<V> node, Receiver<V> consumer, int maxRows) {
    this.size = new BatchSize(maxRows, node.nanos.getAsLong());
    this.stall = new Stall(node.nanos);
    this.source = source;
    this.node = node;
    this.consumer = consumer;
    this.onHashed = slot -> versions.keep(slot, node.liveRows.get());
  }

  String name() {
    return source.name;
  }

  private long nanos() {
    return node.nanos.getAsLong();
  }

  @Override
  public Next begin(Grant grant) {
    source.hashListeners.add(onHashed);
    return new Term(grant).rest(0);
  }

  @Override
  public void end() {
    problem = null; // The next leader has the rows now.
    isUnconfirmed = false;
    waitingRows = 0;
    source.hashListeners.remove(onHashed);
    versions.forgetThrough(Long.MAX_VALUE);
  }

  /** The deliveries under one grant. Each turn delivers at most one batch, and ends in a rest. */
  private final class Term {
    private final Grant grant;
    private final Future<Void> lost;

    /** The last key that this term has delivered; null once its row is known to be removed. */
    private @Nullable Long deliveredKey;

    /**
     * The batches that were delivered since the last removal began. A larger row counts as several,
     * because one command removes them all, and on disk holds them in the heap.
     */
    private long ahead;

    private @Nullable Removing removing;
    private boolean hasRemovalFailed;

    /** What the task is doing, for the message of a failure. */
    private String step = "";

    /** The oldest slot with rows that is not confirmed. */
    private long awaitedSlot;

    Term(Grant grant) {
      this.grant = grant;
      this.lost = grant.lost();
    }

    Next rest(long nanos) {
      return Next.after(nanos, () -> attempt(this::turn));
    }

    private <T> Next when(CompletableFuture<T> result, Then<T> then) {
      return Next.when(result, () -> attempt(() -> then.with(result.get())));
    }

    private Next attempt(Callable<Next> work) {
      try {
        return work.call();
      } catch (Throwable e) { // Kotlin throws plain ones too.
        if (grant.isValid()) {
          Thread.interrupted(); // The term goes on, so only the consumer can have interrupted.
        } else if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt(); // This ends the rest, and with it the task.
          return rest(RETRY_NANOS);
        }
        if (!lost.isDone()) {
          report(e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e);
        }
        return rest(RETRY_NANOS);
      }
    }

    /**
     * Only the log has the message of the exception, which may name a password or a user's data.
     */
    private void report(Throwable cause) {
      String code = cause instanceof RejectedException it ? " (" + it.code() + ")" : "";
      problem =
          step + " fails with a " + cause.getClass().getName() + code + "; the log has the cause";
      log.log(
          "the outbox " + name() + " is tried again each second, since " + step + " fails", cause);
    }

    private Next turn() throws Exception {
      // The read lets the warning count the rows that go on arriving.
      return hasRemovalFailed
          ? read(now -> removeDelivered(/* waits= */ true, this::findBatch))
          : removeDelivered(ahead >= MAX_AHEAD, this::findBatch);
    }

    private Next findBatch() throws Exception {
      step = "reading it";
      // A read waits for the commands before it, so a backlog goes on without one.
      Table<Long, V> backlog =
          ahead > 0 || removing != null ? firstAt(source.confirmedSlot.getAsLong()) : null;
      return backlog != null ? deliver(backlog) : read(this::deliverConfirmed);
    }

    private Next deliverConfirmed(Version<V> now) throws Exception {
      long confirmedSlot = source.confirmedSlot.getAsLong();
      if (now.rows.isEmpty()) {
        versions.forgetThrough(now.slot);
        awaitedSlot = 0;
      } else if (awaitedSlot <= confirmedSlot) {
        // A leader that nobody can contradict counts as confirmed at any slot.
        versions.keep(now.slot, now.rows);
        awaitedSlot = now.slot;
      }
      isUnconfirmed = awaitedSlot > confirmedSlot;
      Table<Long, V> batch = firstAt(confirmedSlot);
      return batch != null
          ? deliver(batch)
          : removeDelivered(
              /* waits= */ true,
              () -> succeed(deliveredKey == null || !grant.isValid() ? POLL_NANOS : 0));
    }

    private Next succeed(long restNanos) {
      problem = null;
      return rest(restNanos);
    }

    private Next deliver(Table<Long, V> batch) throws Exception {
      call(batch);
      // A consumer may return early when the end of the term interrupts it.
      if (!grant.isValid()) {
        return rest(POLL_NANOS);
      } else if (Thread.interrupted()) {
        throw new InterruptedException("the consumer has returned with its thread interrupted");
      }
      deliveredKey = batch.lastKey();
      ahead += 1 + (StoredBytes.sizeOf(batch) - 1) / BATCH_BYTES;
      return succeed(0);
    }

    /** Keeps one removal under way while any delivered row is left. A failure repeats only that. */
    private Next removeDelivered(boolean waits, Callable<Next> then) throws Exception {
      hasRemovalFailed = true; // This stays if anything before goOn fails.
      Removing begun = removing != null ? removing : nextRemoval();
      removing = null;
      if (begun == null || !(waits || begun.done.isDone())) {
        return goOn(begun, then);
      }
      return await(
          begun,
          () -> {
            deliveredKey = Objects.equals(deliveredKey, begun.lastKey) ? null : deliveredKey;
            return goOn(nextRemoval(), then);
          });
    }

    private Next goOn(@Nullable Removing underWay, Callable<Next> then) throws Exception {
      removing = underWay;
      hasRemovalFailed = false;
      return then.call();
    }

    private @Nullable Removing nextRemoval() {
      return deliveredKey != null && grant.isValid() ? beginRemoval(deliveredKey) : null;
    }

    private Removing beginRemoval(long lastKey) {
      step = REMOVAL;
      ahead = 0;
      return new Removing(lastKey, node.remove.apply(lastKey));
    }

    private Next await(Removing removal, Callable<Next> then) {
      step = REMOVAL;
      return when(removal.done, any -> checkRemoved(removal.lastKey, then));
    }

    private Next checkRemoved(long lastKey, Callable<Next> then) {
      step = "the check that the command has removed them";
      return read(
          now -> {
            if (!now.rows.headMap(lastKey, true).isEmpty()) {
              throw new IllegalStateException(
                  "the outbox still has a key up to "
                      + lastKey
                      + "; let the command call headMap(key, true).clear()");
            }
            versions.onRemoved(lastKey);
            return then.call();
          });
    }

    /** Returns the first confirmed rows, or null if there are none. */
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

    private Next read(Then<Version<V>> then) {
      return when(
          node.reader.get(),
          now -> {
            waitingRows = now.rows.size();
            return then.with(now);
          });
    }

    private void call(Table<Long, V> batch) throws Exception {
      step =
          "its consumer, at the "
              + (batch.size() == 1 ? "key " : batch.size() + " rows from the key ")
              + batch.firstKey()
              + ",";
      call = new Wait(nanos(), step + HANGING);
      try {
        consumer.deliver(batch, new LentGrant(grant));
        size.onSuccess(nanos());
        stall.onProgress();
      } catch (Throwable e) {
        size.onFailure(batch.size(), nanos());
        throw e;
      } finally {
        call = null;
      }
    }
  }

  /**
   * Returns why rows wait. Called by any thread.
   *
   * @param isBehind whether this replica is behind its log, whose rest may add rows
   */
  Optional<NodeWarning> warning(boolean hasRows, boolean leads, boolean isBehind) {
    Wait current = call;
    boolean isLate = stall.hasLasted(hasRows || isBehind, leads, isBehind, source.removals.get());
    // Rows wait before the call begins, so a call that took most of their minute is the cause.
    long patience = isLate ? HANGS_AFTER.toNanos() / 2 : HANGS_AFTER.toNanos();
    String why =
        current != null && nanos() - current.sinceNanos > patience ? current.problem : problem;
    if (isLate && why == null) {
      why = isUnconfirmed ? UNCONFIRMED : SLOW;
    }
    if (why == null) {
      return Optional.empty();
    }
    return Optional.of(
        NodeWarning.of(
            NodeWarning.DELIVERY_FAILED,
            "the outbox "
                + name()
                + " keeps "
                + (waitingRows > 0 ? waitingRows : "its")
                + " rows, because "
                + why));
  }

  /** Takes the rows of an outbox to another system. */
  public interface Receiver<V> {
    /** Delivers a batch, or throws. */
    void deliver(NavigableMap<Long, V> batch, Grant grant) throws Exception;
  }
}

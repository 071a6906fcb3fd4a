package io.github.multipaxos.replica;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.RareWarning;
import io.github.multipaxos.table.Table;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The leader task that passes the rows of a table to a consumer, and then has them removed (rule
 * TB12).
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <V> the type of the rows
 */
final class Outbox<S, C, V> implements LeaderTask {

  private static final int BATCH_ROWS = 100;
  private static final long POLL_MILLIS = 100;
  private static final long RETRY_MILLIS = 1000;
  private static final Duration HANGS_AFTER = Duration.ofMinutes(1);

  private final Replica<S, C, ?> replica;
  private final Function<? super S, ? extends Table<Long, V>> table;
  private final String name;
  private final LongFunction<? extends C> sent;
  private final Delivery<V> consumer;
  private final RareWarning log = new RareWarning(Replica.class);
  private long removedKey = Long.MIN_VALUE;
  private volatile boolean hasLateKey;
  private volatile int waitingRows;
  private volatile @Nullable String problem;
  private volatile @Nullable Long calledNanos;

  Outbox(
      Replica<S, C, ?> replica,
      Function<? super S, ? extends Table<Long, V>> table,
      String name,
      LongFunction<? extends C> sent,
      Delivery<V> consumer) {
    this.replica = replica;
    this.table = table;
    this.name = name;
    this.sent = sent;
    this.consumer = consumer;
  }

  String name() {
    return name;
  }

  @Override
  public void run(Grant grant) throws InterruptedException {
    // A grant can be invalid for a moment within its term, and the task would not be run again.
    Future<Void> lost = grant.lost();
    try {
      while (!lost.isDone()) {
        Thread.sleep(deliverOnce(grant, lost));
      }
    } finally {
      problem = null; // the next leader has the rows now
    }
  }

  /** Returns for how many milliseconds to wait before the next batch. */
  private long deliverOnce(Grant grant, Future<Void> lost) throws InterruptedException {
    String step = "reading it";
    try {
      Table<Long, V> rows = read();
      if (!rows.isEmpty()) {
        Table<Long, V> batch = first(rows);
        step = "its consumer";
        hasLateKey |= batch.firstKey() <= removedKey;
        call(batch, grant);
        if (read().headMap(batch.lastKey(), true).size() > batch.size()) {
          hasLateKey = true; // the command would remove a row that the consumer has not got
          return 0;
        }
        step = "the command that removes its delivered rows";
        replica.propose(sent.apply(batch.lastKey())).get();
        step = "the check that the command has removed them";
        if (!read().headMap(batch.lastKey(), true).isEmpty()) {
          throw new IllegalStateException(
              "the outbox still has a key up to "
                  + batch.lastKey()
                  + "; let the command call headMap(key, true).clear(), and draw keys from Tokens");
        }
        removedKey = batch.lastKey();
      }
      problem = null;
      return rows.isEmpty() ? POLL_MILLIS : 0;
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
            "the outbox " + name + " is tried again each second, since " + step + " fails", cause);
      }
      return RETRY_MILLIS;
    }
  }

  /** A local read is enough: it shows only chosen rows, and an old one only repeats some. */
  private Table<Long, V> read() throws InterruptedException, ExecutionException {
    Table<Long, V> rows = replica.<Table<Long, V>>read(Consistency.LOCAL, table).get();
    waitingRows = rows.size();
    return rows;
  }

  private static <V> Table<Long, V> first(Table<Long, V> rows) {
    Iterator<Long> keys = rows.keySet().iterator();
    for (int skipped = 0; skipped < BATCH_ROWS && keys.hasNext(); skipped++) {
      keys.next();
    }
    return keys.hasNext() ? rows.headMap(keys.next()) : rows;
  }

  private void call(Table<Long, V> batch, Grant grant) throws Exception {
    calledNanos = System.nanoTime();
    try {
      consumer.deliver(batch, grant);
    } finally {
      calledNanos = null;
    }
  }

  /** Returns why the rows wait, if they do. Called by any thread. */
  Optional<NodeWarning> warning() {
    if (hasLateKey && problem == null) {
      return Optional.of(
          NodeWarning.of(
              NodeWarning.DELIVERY_FAILED,
              "the outbox "
                  + name
                  + " has got a row below a key that was delivered, and such rows can be lost;"
                  + " draw each key from Tokens in the command that puts its row"));
    }
    Long called = calledNanos;
    boolean hangs = called != null && System.nanoTime() - called > HANGS_AFTER.toNanos();
    return Optional.ofNullable(
            hangs
                ? "its consumer has not returned for a minute; give its calls a timeout"
                : problem)
        .map(
            why ->
                NodeWarning.of(
                    NodeWarning.DELIVERY_FAILED,
                    "the outbox " + name + " keeps " + waitingRows + " rows, because " + why));
  }
}

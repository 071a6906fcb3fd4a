package io.github.multipaxos.commit;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.sql.XADataSource;
import org.jspecify.annotations.Nullable;

/** A database, with a pool of its connections. It opens as many as there are transactions. */
final class JdbcResource implements Resource {

  private final String name;
  private final XADataSource source;
  private final Deque<Idle> idle = new ArrayDeque<>();
  private final Map<String, Map.Entry<BranchId, Receipt>> lastCommits = new ConcurrentHashMap<>();
  private boolean isClosed;

  private record Idle(JdbcLink link, long sinceNanos) {}

  JdbcResource(String name, XADataSource source) {
    this.name = name;
    this.source = source;
  }

  @Override
  public String name() {
    return name;
  }

  /** Returns the value of the first of some getters that the driver's data source has. */
  @Nullable String setting(String... getters) {
    for (String getter : getters) {
      try {
        return (String) source.getClass().getMethod(getter).invoke(source);
      } catch (ReflectiveOperationException | ClassCastException e) {
        Threads.LOG.debug("a data source has no {}()", getter);
      }
    }
    return null;
  }

  /** Returns a connection in autocommit, without which MariaDB ends no branch of another. */
  @Override
  public JdbcLink take() throws SQLException {
    JdbcLink link = takeForBranch();
    try {
      link.leaveBranches();
      return link;
    } catch (SQLException | RuntimeException stale) {
      link.release(false);
      return JdbcLink.open(source, this::put);
    }
  }

  @Override
  public JdbcLink takeForBranch() throws SQLException {
    synchronized (this) {
      if (!idle.isEmpty()) {
        return idle.removeLast().link();
      }
    }
    return JdbcLink.open(source, this::put);
  }

  @Override
  public void onCommitted(BranchId branch, Receipt receipt) {
    lastCommits.put(receipt.timeline(), Map.entry(branch, receipt));
  }

  @Override
  public Map<BranchId, Receipt> lastCommitsBefore(String database, String timeline) {
    Map<BranchId, Receipt> found = new HashMap<>();
    lastCommits.forEach(
        (then, last) -> {
          if (!then.equals(timeline)
              && last.getValue().database().equals(database)
              && lastCommits.remove(then, last)) {
            found.put(last.getKey(), last.getValue());
          }
        });
    return found;
  }

  private void put(JdbcLink link) {
    synchronized (this) {
      if (!isClosed) {
        idle.addLast(new Idle(link, System.nanoTime()));
        return;
      }
    }
    link.release(false);
  }

  /**
   * Gives up a link that has failed, and the idle ones, which an outage has broken too. Never
   * blocks, although closing a silent connection may.
   */
  void discard(JdbcLink failed, Executor threads) {
    removeIdle(Duration.ZERO).forEach(it -> threads.execute(() -> it.release(false)));
    threads.execute(
        () -> {
          failed.abort();
          failed.release(false);
        });
  }

  @Override
  public boolean closeIdle(Duration time) {
    List<JdbcLink> old = removeIdle(time);
    old.forEach(it -> it.release(false));
    return !old.isEmpty();
  }

  private synchronized List<JdbcLink> removeIdle(Duration time) {
    List<JdbcLink> old = new ArrayList<>();
    while (!idle.isEmpty() && Threads.hasPassed(idle.getFirst().sinceNanos() + time.toNanos())) {
      old.add(idle.removeFirst().link());
    }
    return old;
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    closeIdle(Duration.ZERO);
  }
}

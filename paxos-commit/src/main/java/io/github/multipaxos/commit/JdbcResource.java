package io.github.multipaxos.commit;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import javax.sql.XADataSource;

/** A database, with a pool of its connections. It opens as many as there are transactions. */
final class JdbcResource implements Resource {

  private final String name;
  private final XADataSource source;
  private final Deque<Idle> idle = new ArrayDeque<>();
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

  @Override
  public JdbcLink take() throws SQLException {
    synchronized (this) {
      if (!idle.isEmpty()) {
        return idle.removeLast().link();
      }
    }
    return JdbcLink.open(source, this::put);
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

  @Override
  public boolean closeIdle(Duration time) {
    List<JdbcLink> old = new ArrayList<>();
    synchronized (this) {
      while (!idle.isEmpty() && Threads.hasPassed(idle.getFirst().sinceNanos() + time.toNanos())) {
        old.add(idle.removeFirst().link());
      }
    }
    old.forEach(it -> it.release(false));
    return !old.isEmpty();
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    closeIdle(Duration.ZERO);
  }
}

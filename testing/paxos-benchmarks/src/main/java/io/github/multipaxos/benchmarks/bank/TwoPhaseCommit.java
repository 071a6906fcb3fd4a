package io.github.multipaxos.benchmarks.bank;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Plain two-phase commit with presumed abort, for comparison: pooled connections, and one forced
 * write to a local {@link DecisionLog}. Only a restart with that log finishes what a crash left. It
 * lives as long as its process.
 */
final class TwoPhaseCommit implements Coordinator {

  private static final int FORMAT = 0x32504321;

  private final byte[] name;
  private final Map<String, Pool> pools = new LinkedHashMap<>();
  private final DecisionLog log;
  private final @Nullable ExecutorService threads;

  /** Starts at random, so that the ids of an earlier run, which the log may have, do not return. */
  private final AtomicLong lastId = new AtomicLong(new SecureRandom().nextLong() >>> 2);

  private record Session(XAConnection pooled, Connection sql, XAResource xa) {}

  private record Pool(XADataSource source, Deque<Session> idle) {
    Session take() throws SQLException {
      Session session = idle.pollFirst();
      if (session != null) {
        return session;
      }
      XAConnection pooled = source.getXAConnection();
      return new Session(pooled, pooled.getConnection(), pooled.getXAResource());
    }
  }

  private record Branch(Pool pool, Session session, Xid xid) {}

  private interface Phase {
    void run(Branch branch) throws XAException;
  }

  /**
   * Opens the log, and finishes the transactions that an earlier coordinator of this name left.
   *
   * @param name tells its transactions from all others in the databases; at most 56 bytes
   * @param isParallel whether a phase calls all databases at once, or one after the other
   */
  TwoPhaseCommit(String name, Path logFile, Map<String, XADataSource> databases, boolean isParallel)
      throws IOException, SQLException, XAException {
    this.name = name.getBytes(StandardCharsets.UTF_8);
    this.log = new DecisionLog(logFile);
    this.threads = isParallel ? Executors.newCachedThreadPool() : null;
    databases.forEach((key, it) -> pools.put(key, new Pool(it, new ConcurrentLinkedDeque<>())));
    for (Pool pool : pools.values()) {
      Session session = pool.take();
      recover(session.xa());
      session.pooled().close();
    }
  }

  /** Scans again for each branch, because H2 rolls back only directly after a scan. */
  private void recover(XAResource xa) throws XAException {
    while (true) {
      Optional<Xid> left =
          Stream.of(xa.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN))
              .filter(this::isOwn)
              .findFirst();
      if (left.isEmpty()) {
        return;
      } else if (log.wasCommitted(ByteBuffer.wrap(left.get().getGlobalTransactionId()).getLong())) {
        xa.commit(left.get(), false);
      } else {
        xa.rollback(left.get());
      }
    }
  }

  private boolean isOwn(Xid xid) {
    byte[] global = xid.getGlobalTransactionId();
    return xid.getFormatId() == FORMAT
        && global.length >= Long.BYTES
        && Arrays.equals(global, Long.BYTES, global.length, name, 0, name.length);
  }

  @Override
  public void transact(Work work) throws IOException, SQLException, XAException {
    long id = lastId.incrementAndGet();
    Map<String, Branch> branches = new LinkedHashMap<>();
    try {
      work.run(database -> join(id, database, branches));
      for (Branch branch : branches.values()) {
        branch.session().xa().end(branch.xid(), XAResource.TMSUCCESS);
      }
      inAll(branches, branch -> branch.session().xa().prepare(branch.xid()));
    } catch (SQLException | XAException | RuntimeException e) {
      branches.values().forEach(branch -> abandon(branch, e));
      throw e;
    }
    int slot = log.record(id);
    inAll(branches, branch -> branch.session().xa().commit(branch.xid(), false));
    log.forget(slot);
    branches.values().forEach(branch -> branch.pool().idle().addFirst(branch.session()));
  }

  /** The calling thread takes the last branch itself, which saves a hand-over. */
  private void inAll(Map<String, Branch> branches, Phase phase) throws XAException {
    List<CompletableFuture<?>> others = new ArrayList<>();
    try {
      for (Branch branch : branches.values()) {
        if (threads == null || others.size() == branches.size() - 1) {
          phase.run(branch);
        } else {
          others.add(CompletableFuture.runAsync(() -> runUnchecked(phase, branch), threads));
        }
      }
    } finally {
      others.forEach(CompletableFuture::join);
    }
  }

  private static void runUnchecked(Phase phase, Branch branch) {
    try {
      phase.run(branch);
    } catch (XAException e) {
      throw new IllegalStateException("a database failed with the XA error " + e.errorCode, e);
    }
  }

  private Connection join(long id, String database, Map<String, Branch> branches)
      throws SQLException {
    Branch branch = branches.get(database);
    if (branch == null) {
      Pool pool = Objects.requireNonNull(pools.get(database), database);
      branch = new Branch(pool, pool.take(), xid(id, database));
      branches.put(database, branch);
      try {
        branch.session().xa().start(branch.xid(), XAResource.TMNOFLAGS);
      } catch (XAException e) {
        throw new SQLException("cannot begin a transaction in " + database, e);
      }
    }
    return branch.session().sql();
  }

  private static void abandon(Branch branch, Exception cause) {
    try {
      try {
        branch.session().xa().rollback(branch.xid());
      } finally {
        branch.session().pooled().close();
      }
    } catch (SQLException | XAException e) {
      cause.addSuppressed(e);
    }
  }

  private Xid xid(long id, String database) {
    byte[] global = ByteBuffer.allocate(Long.BYTES + name.length).putLong(id).put(name).array();
    byte[] qualifier = database.getBytes(StandardCharsets.UTF_8);
    return new Xid() {
      @Override
      public int getFormatId() {
        return FORMAT;
      }

      @Override
      public byte[] getGlobalTransactionId() {
        return global;
      }

      @Override
      public byte[] getBranchQualifier() {
        return qualifier;
      }
    };
  }
}

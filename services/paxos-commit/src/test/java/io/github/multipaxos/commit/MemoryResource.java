package io.github.multipaxos.commit;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A resource that keeps to the XA specification, and pages its scans by one branch. */
final class MemoryResource implements XAResource {

  final Set<Xid> prepared = ConcurrentHashMap.newKeySet();
  final List<String> ends = new CopyOnWriteArrayList<>();
  volatile int vote = XA_OK;

  /** If not 0, the code with which commit and rollback fail. */
  volatile int error;

  private static final ThreadLocal<Queue<Xid>> SCAN = ThreadLocal.withInitial(ArrayDeque::new);

  @Override
  public int prepare(Xid xid) throws XAException {
    if (vote == XA_OK) {
      prepared.add(xid);
    } else if (vote != XA_RDONLY) {
      throw new XAException(vote);
    }
    return vote;
  }

  private void finish(Xid xid, String how) throws XAException {
    if (error != 0) {
      throw new XAException(error);
    } else if (!prepared.remove(xid)) {
      throw new XAException(XAException.XAER_NOTA);
    }
    ends.add(how);
  }

  @Override
  public void commit(Xid xid, boolean onePhase) throws XAException {
    finish(xid, "commit");
  }

  @Override
  public void rollback(Xid xid) throws XAException {
    finish(xid, "rollback");
  }

  @Override
  public void forget(Xid xid) {
    if (prepared.remove(xid)) {
      ends.add("forget");
    }
  }

  @Override
  public Xid[] recover(int flag) {
    if (flag == TMSTARTRSCAN) {
      SCAN.set(new ArrayDeque<>(prepared));
    }
    return flag == TMENDRSCAN || SCAN.get().isEmpty() ? null : new Xid[] {SCAN.get().remove()};
  }

  @Override
  public void start(Xid xid, int flags) {}

  @Override
  public void end(Xid xid, int flags) {}

  @Override
  public boolean isSameRM(XAResource other) {
    return equals(other);
  }

  @Override
  public int getTransactionTimeout() {
    return 0;
  }

  @Override
  public boolean setTransactionTimeout(int seconds) {
    return false;
  }
}

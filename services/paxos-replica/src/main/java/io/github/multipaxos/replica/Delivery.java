package io.github.multipaxos.replica;

import io.github.multipaxos.Grant;
import java.util.NavigableMap;

/**
 * Passes the rows of an outbox to another system; see {@link Replica#deliver}.
 *
 * <p>After a failure the batch is halved, and each success doubles it again. A batch whose consumer
 * was interrupted counts as not delivered. The next leader begins with the first row that is still
 * in the outbox, and may repeat up to 33 batches. A leader that was paused or cut off may deliver
 * old rows during or after the deliveries of the next leader.
 *
 * <p>A row waits until a majority of the voting replicas has confirmed the leader's state, which
 * keeps a leader whose state is wrong from delivering wrong rows.
 *
 * <ul>
 *   <li>In an idle cluster, the wait can take two seconds plus one {@code election-timeout}.
 *   <li>If the other members lag by more than about 30,000 slots or eight minutes, all rows wait
 *       until the lag is smaller.
 *   <li>Members cannot compare their states while they deploy a release that raises {@code
 *       digestVersion()}, or removes a component of an outbox's rows. In a {@code RecordMachine},
 *       that holds for any removed component. The delivery pauses while the leader's release has no
 *       majority of the replicas.
 *   <li>In a cluster with a witness, the leader delivers without a confirmation if it can commit
 *       commands, but cannot reach a majority of the replicas. A leader whose state is wrong then
 *       delivers wrong rows.
 * </ul>
 *
 * <p>A consumer that needs several statements in one transaction of PostgreSQL should set {@code
 * idle_in_transaction_session_timeout}, which ends the transaction of a frozen leader.
 *
 * <p>In a {@link TestCluster}, call {@code deliver} on all three replicas, because any of them may
 * lead.
 *
 * <h2>After a restore</h2>
 *
 * <p>Rows that were in the outbox at the time of the backup are delivered again. Newer rows are
 * lost if they had not been delivered, and otherwise stay in the receiver, although the restored
 * cluster does not know their commands. The keys keep rising over a restore, so the receiver
 * accepts the new rows. {@link io.github.multipaxos.Tokens} has the limits of that.
 *
 * @param <V> the type of the rows
 */
@FunctionalInterface
public interface Delivery<V> {

  /**
   * Delivers some rows, and returns once the receiver has stored them all. Rows may come again,
   * also from two members at once, so the receiver must drop each key that is not above the highest
   * that it has stored.
   *
   * @param batch the first rows of the outbox, read-only. They are at least one, and otherwise have
   *     at most 256 KiB. They are at most 1,000, or 100 if the application has its own command to
   *     remove them
   * @param grant the term of the leader. When it ends, this thread is interrupted. Later batches
   *     need it too, so its {@code close} throws an {@link IllegalStateException}
   * @throws Exception to get the first half of these rows again after a second
   */
  void deliver(NavigableMap<Long, V> batch, Grant grant) throws Exception;
}

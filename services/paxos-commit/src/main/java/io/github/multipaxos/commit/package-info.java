/**
 * Transactions over several databases, whose decision is replicated, so that any process can finish
 * them. Begin with {@link io.github.multipaxos.commit.AtomicCommit}.
 *
 * <h2>How it works</h2>
 *
 * <p>A <em>branch</em> is the part of a transaction that runs in one database. The
 * <em>coordinator</em> is the process that runs the transaction, and holds a lock in the lock
 * service. The processes that use a database with the same resource name, URL and login elect one
 * of themselves as its <em>resolver</em>.
 *
 * <ol>
 *   <li>The coordinator asks each database to prepare its branch. A database that agrees keeps the
 *       rows locked, and promises that it can commit.
 *   <li>When all databases have agreed, the coordinator records the decision "commit" in the lock
 *       service. The lock service accepts the decision only while the coordinator still holds its
 *       lock.
 *   <li>The coordinator commits each branch.
 * </ol>
 *
 * <p>A transaction with a single branch commits directly, without a decision in the cluster.
 *
 * <p>Twice a second, each resolver lists the prepared branches of its database. If "commit" is
 * recorded, the resolver commits the branch. If there is no decision and the coordinator has lost
 * its lock, the resolver rolls the branch back, unless it lists the branch with the note {@code
 * foreign} or {@code failover}. If the coordinator keeps its lock but does not decide, the resolver
 * waits for the length of the transaction's timeout, and then records the decision "abort".
 *
 * <p>A dead coordinator loses its lock when its session expires, after 10 s by default. About a
 * second later, the resolvers have finished its transactions. If the coordinator's whole machine
 * has failed, rows can stay locked until the database closes its connections.
 *
 * <h2>What the library cannot detect</h2>
 *
 * <p>If a branch has ended in a way that contradicts the decision, the library usually reports it
 * with the note {@code heuristic}. The library can miss these cases:
 *
 * <ul>
 *   <li>On PostgreSQL, a branch should be rolled back, but somebody commits it by hand.
 *   <li>On PostgreSQL or MariaDB, a failover loses finished transactions. On PostgreSQL, a running
 *       coordinator notices if its own most recent transaction is lost.
 *   <li>On MariaDB, somebody ends a branch by hand after its coordinator's connection has closed.
 *   <li>On H2, somebody ends a branch by hand, or a function commits inside the database.
 *   <li>On H2, you execute DDL or {@code COMMIT} before the branch's first write, or in the same
 *       JDBC call as that write.
 * </ul>
 *
 * <p>The tests use PostgreSQL 15 with pgjdbc 42.7, MariaDB 10.11 with MariaDB Connector/J 3.5 and
 * with MySQL Connector/J 8.4, and H2 2.3.
 *
 * <h2>A wrong database address</h2>
 *
 * <p>The library deletes a decision when all its branches are finished. A resolver that is
 * connected to the wrong database finds no prepared branch there, so the branch looks finished. The
 * resolver therefore first checks that it is connected to the database in which the branch was
 * prepared. On PostgreSQL, it compares the system identifier and the database. Elsewhere it
 * compares the URL and the user, and on MariaDB the same server suffices too. If the original
 * database is gone for good, delete the decision with {@code paxos config delete xa/open/tx/ID}.
 *
 * <p>This check cannot tell a physical copy of a PostgreSQL server from the original. Where it
 * compares URLs, it cannot tell apart two servers with the same URL, such as {@code localhost} on
 * two machines. If you have registered an {@code XAResource} directly, it compares only the name of
 * the resource. As a precaution, when a resolver finishes a committed transaction, it keeps the
 * decision for another 30 days, under the keys {@code xa/kept/}. Correct a wrong address within
 * that time.
 *
 * <h2>After a restore</h2>
 *
 * <p>A cluster that you have restored or recovered may have lost decisions. A branch from before
 * the restore is therefore finished only if its decision "commit" has survived. The others are
 * listed with the note {@code foreign}. If you restore a database or a participant from a backup,
 * the transactions since that backup are no longer atomic.
 */
@NullMarked
package io.github.multipaxos.commit;

import org.jspecify.annotations.NullMarked;

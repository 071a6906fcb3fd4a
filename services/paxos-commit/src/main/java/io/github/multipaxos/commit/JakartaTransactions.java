package io.github.multipaxos.commit;

import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Jakarta Transactions over an {@link AtomicCommit}. Work takes part through an {@link
 * EnlistingDataSource} or an {@link EnlistingConnectionFactory}. Thread-safe. It needs {@code
 * jakarta.transaction-api}, which the application brings.
 *
 * <p>You can use this manager with any framework. In this example, a transaction has a timeout of
 * 60 seconds. The pool has 10 connections, and a thread waits up to 30 seconds for a free one.
 *
 * <pre>{@code
 * var builder = AtomicCommit.builder(locks).resource("orders", xaDataSource);
 * EnlistingConnectionFactory.addResource(builder, "queue", xaConnectionFactory);
 * AtomicCommit commit = builder.start();
 *
 * var manager = new JakartaTransactions(commit, Duration.ofSeconds(60));
 * DataSource orders = new EnlistingDataSource(manager, "orders", 10, Duration.ofSeconds(30));
 * ConnectionFactory queue = new EnlistingConnectionFactory(manager, "queue");
 * }</pre>
 *
 * <p>To enlist an {@code XAResource} of your own, also register one when you build the {@code
 * AtomicCommit}, which uses it to finish transactions after a crash. The two may be different
 * objects, as long as their {@code isSameRM} says that both belong to the same resource manager.
 */
public final class JakartaTransactions
    implements TransactionManager, UserTransaction, TransactionSynchronizationRegistry {

  private final AtomicCommit commit;
  private final Duration defaultTimeout;

  @SuppressWarnings("ThreadLocalUsage") // two managers must not see each other's transactions
  private final ThreadLocal<@Nullable JakartaTransaction> current = new ThreadLocal<>();

  @SuppressWarnings("ThreadLocalUsage") // as above
  private final ThreadLocal<@Nullable Duration> timeout = new ThreadLocal<>();

  /**
   * Creates a manager, which needs no closing.
   *
   * @param defaultTimeout applies unless a thread sets its own; at most a day
   */
  public JakartaTransactions(AtomicCommit commit, Duration defaultTimeout) {
    this.commit = Objects.requireNonNull(commit, "commit");
    this.defaultTimeout = AtomicCommit.checked(defaultTimeout);
  }

  Coordinator coordinator() {
    return commit.coordinator();
  }

  @Nullable JakartaTransaction current() {
    return current.get();
  }

  private JakartaTransaction required() {
    JakartaTransaction transaction = current();
    if (transaction == null) {
      throw new IllegalStateException("this thread has no transaction; begin one");
    }
    return transaction;
  }

  /** Gives the calling thread a transaction, or none, and returns the one that it had. */
  @Nullable JakartaTransaction enter(@Nullable JakartaTransaction transaction) {
    JakartaTransaction before = current();
    current.set(transaction);
    return before;
  }

  /** Ends the association of the calling thread, if it is with this transaction. */
  void leave(JakartaTransaction transaction) {
    if (transaction.equals(current())) {
      current.remove();
    }
  }

  @Override
  public void begin() throws NotSupportedException, SystemException {
    begin(Mode.USUAL);
  }

  /**
   * Begins a transaction that has an isolation level in each database, though none across them.
   *
   * @param isolation a level of {@link java.sql.Connection}, or {@code TRANSACTION_NONE} for that
   *     of each data source
   * @param isReadOnly whether to refuse changes, with the drivers of PostgreSQL and MySQL
   */
  public void begin(int isolation, boolean isReadOnly)
      throws NotSupportedException, SystemException {
    begin(new Mode(isolation, isReadOnly));
  }

  private void begin(Mode mode) throws NotSupportedException, SystemException {
    if (current() != null) {
      throw new NotSupportedException(
          "transactions do not nest; end or suspend " + current() + " first");
    }
    try {
      Duration time = Objects.requireNonNullElse(timeout.get(), defaultTimeout);
      Transaction transaction = commit.begin(time);
      transaction.setMode(mode);
      current.set(new JakartaTransaction(this, transaction));
    } catch (RuntimeException e) {
      throw JakartaTransaction.because(e, SystemException::new);
    }
  }

  /**
   * Commits the transaction of this thread, as {@link Transaction#commit} does.
   *
   * @throws RollbackException if it is rolled back everywhere
   * @throws HeuristicMixedException if a resource ended its branch against the decision, or may
   *     have; all, some or none of the work is committed
   * @throws SystemException if the outcome is unknown; all branches end alike
   */
  @Override
  public void commit() throws RollbackException, HeuristicMixedException, SystemException {
    required().commit();
  }

  @Override
  public void rollback() throws SystemException {
    required().rollback();
  }

  @Override
  public void setRollbackOnly() {
    required().setRollbackOnly();
  }

  @Override
  public boolean getRollbackOnly() {
    int status = required().getStatus();
    return status == Status.STATUS_MARKED_ROLLBACK
        || status == Status.STATUS_ROLLING_BACK
        || status == Status.STATUS_ROLLEDBACK;
  }

  /** Returns the status. A transaction whose time is up is marked for rollback. */
  @Override
  public int getStatus() {
    JakartaTransaction transaction = current();
    return transaction == null ? Status.STATUS_NO_TRANSACTION : transaction.getStatus();
  }

  @Override
  public int getTransactionStatus() {
    return getStatus();
  }

  @Override
  public jakarta.transaction.@Nullable Transaction getTransaction() {
    return current();
  }

  /** Returns the {@linkplain Transaction#id id} of this thread's transaction, or null. */
  @Override
  public @Nullable Object getTransactionKey() {
    JakartaTransaction transaction = current();
    return transaction == null ? null : transaction.id();
  }

  @Override
  public void setTransactionTimeout(int seconds) throws SystemException {
    if (seconds == 0) {
      timeout.remove();
      return;
    }
    try {
      timeout.set(AtomicCommit.checked(Duration.ofSeconds(seconds)));
    } catch (IllegalArgumentException e) {
      throw JakartaTransaction.because(e, SystemException::new);
    }
  }

  /** Takes the transaction from this thread. It keeps its connections, and its time runs on. */
  @Override
  public jakarta.transaction.@Nullable Transaction suspend() {
    return enter(null);
  }

  @Override
  public void resume(jakarta.transaction.@Nullable Transaction suspended)
      throws InvalidTransactionException {
    if (current() != null) {
      throw new IllegalStateException("this thread has " + current() + "; end or suspend it first");
    } else if (suspended instanceof JakartaTransaction own && own.isResumableBy(this)) {
      current.set(own);
    } else if (suspended != null) {
      throw new InvalidTransactionException(
          suspended + " has ended, or belongs to another manager; begin another");
    }
  }

  @Override
  public void registerInterposedSynchronization(Synchronization synchronization) {
    required().interpose(synchronization);
  }

  @Override
  public void putResource(Object key, @Nullable Object value) {
    required().values().put(Objects.requireNonNull(key, "key"), value);
  }

  @Override
  public @Nullable Object getResource(Object key) {
    return required().values().get(Objects.requireNonNull(key, "key"));
  }
}

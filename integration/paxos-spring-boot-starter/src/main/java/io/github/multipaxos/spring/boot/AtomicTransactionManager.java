package io.github.multipaxos.spring.boot;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.commit.JakartaTransactions;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.jta.JtaTransactionObject;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceHolderSynchronization;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Spring's manager for JTA, changed wherever code would end otherwise than under the managers that
 * Spring Boot configures for one database.
 */
final class AtomicTransactionManager extends JtaTransactionManager {

  private static final long serialVersionUID = 1;
  private static final String JDBC_UTILS = "org.springframework.jdbc.datasource.DataSourceUtils";
  private static final boolean HAS_JDBC =
      ClassUtils.isPresent(JDBC_UTILS, AtomicTransactionManager.class.getClassLoader());

  /** The entity managers of one transaction. Its methods need no JPA on the class path. */
  interface Entities {
    Entities NONE = new Entities() {};

    /** Binds and joins them, once Spring's synchronization is active. */
    default void begin(boolean isNewTransaction, boolean isReadOnly) {}

    /** Precedes a mark for rollback, after which none could join. */
    default void beforeMark() {}

    /** Returns what Spring's manager for JPA throws if the last flush fails like this. */
    default @Nullable RuntimeException translate(RuntimeException failure) {
      return null;
    }

    /** Follows all callbacks. */
    default void end() {}
  }

  /** The persistence units of the application. */
  interface Units {
    Entities forTransaction(JakartaTransactions transactions);
  }

  private final transient JakartaTransactions transactions;
  private transient volatile Units units = any -> Entities.NONE;

  AtomicTransactionManager(JakartaTransactions transactions) {
    super(transactions, transactions);
    this.transactions = transactions;
    setTransactionSynchronizationRegistry(transactions);
  }

  void serve(Units units) {
    this.units = units;
  }

  @Override
  protected JtaTransactionObject doGetJtaTransaction(UserTransaction unused) {
    return new Scope();
  }

  private static Scope scopeOf(DefaultTransactionStatus status) {
    return (Scope) status.getTransaction();
  }

  @Override
  protected void doJtaBegin(JtaTransactionObject scope, TransactionDefinition definition)
      throws NotSupportedException, SystemException {
    if (transactions.getStatus() != Status.STATUS_NO_TRANSACTION) {
      throw new NestedTransactionNotSupportedException(
          "atomic commit has no savepoints; use REQUIRED or REQUIRES_NEW in place of NESTED");
    }
    // Jakarta's timeout belongs to the thread. Spring would leave it there for an inner
    // transaction, and after a failed begin for all later ones. 0 is the default.
    applyTimeout(scope, Math.max(0, determineTimeout(definition)));
    int level = definition.getIsolationLevel();
    transactions.begin(
        level == TransactionDefinition.ISOLATION_DEFAULT ? Connection.TRANSACTION_NONE : level,
        definition.isReadOnly());
  }

  @Override
  protected void prepareSynchronization(
      DefaultTransactionStatus status, TransactionDefinition definition) {
    super.prepareSynchronization(status, definition);
    if (!status.isNewSynchronization() || !status.hasTransaction()) {
      return;
    }
    Scope scope = scopeOf(status);
    Entities entities = units.forTransaction(transactions);
    if (status.isNewTransaction()) { // and not one of a UserTransaction
      scope.entities = entities;
      TransactionSynchronizationManager.registerSynchronization(scope.new Ending());
    }
    try {
      entities.begin(status.isNewTransaction(), definition.isReadOnly());
    } catch (RuntimeException e) {
      // Without what was suspended, which Spring resumes when this method throws.
      rollback(
          new DefaultTransactionStatus(
              status.getTransactionName(),
              scope,
              status.isNewTransaction(),
              true,
              status.isNested(),
              status.isReadOnly(),
              status.isDebug(),
              null));
      throw new CannotCreateTransactionException("an EntityManager could not join", e);
    }
  }

  @Override
  protected void doSetRollbackOnly(DefaultTransactionStatus status) {
    try {
      units.forTransaction(transactions).beforeMark();
    } finally {
      super.doSetRollbackOnly(status);
    }
  }

  @Override
  protected void doCommit(DefaultTransactionStatus status) {
    try {
      super.doCommit(status);
    } catch (UnexpectedRollbackException e) {
      RuntimeException usual = translate(e, scopeOf(status).entities);
      throw usual == null ? e : usual;
    } finally {
      scopeOf(status).releaseResources();
    }
  }

  @Override
  protected void doRollback(DefaultTransactionStatus status) {
    try {
      super.doRollback(status);
    } finally {
      scopeOf(status).releaseResources();
    }
  }

  /** Applications retry, and choose their answers, by the type of a conflict. */
  private static @Nullable RuntimeException translate(
      UnexpectedRollbackException rollback, Entities entities) {
    Throwable why = rollback.getCause() == null ? null : rollback.getCause().getCause();
    if (why instanceof RejectedException rejected) {
      return HAS_JDBC
              && rejected.code().equals(ErrorCodes.VOTED_AGAINST)
              && rejected.getCause() instanceof SQLException refusal
          ? Jdbc.translate(String.valueOf(rejected.getMessage()), refusal)
          : null;
    }
    return why instanceof RuntimeException failure ? entities.translate(failure) : null;
  }

  @Override
  protected void doCleanupAfterCompletion(Object scope) {
    try {
      ((Scope) scope).entities.end();
    } finally {
      super.doCleanupAfterCompletion(scope);
    }
  }

  /** What one call of a transactional method has bound to its thread. */
  private final class Scope extends JtaTransactionObject {
    private Entities entities = Entities.NONE;
    private @Nullable List<TransactionSynchronization> toldOfCompletion;

    Scope() {
      super(transactions);
    }

    /**
     * Unbinds the connections and sessions that have ended with the transaction, so that the
     * callbacks get new ones. Spring does that before the last flush, which may bind them again.
     */
    void releaseResources() {
      List<TransactionSynchronization> told = toldOfCompletion;
      toldOfCompletion = null;
      if (told == null) {
        return;
      }
      for (var each : TransactionSynchronizationManager.getSynchronizations()) {
        if (each.getClass().getName().startsWith(JDBC_UTILS)) {
          each.afterCompletion(TransactionSynchronization.STATUS_UNKNOWN); // may be repeated
        } else if (each instanceof ResourceHolderSynchronization && !told.contains(each)) {
          each.beforeCompletion();
        }
      }
    }

    /** Precedes the application's callbacks. */
    private final class Ending implements TransactionSynchronization {
      @Override
      public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
      }

      @Override
      public void beforeCompletion() {
        toldOfCompletion = TransactionSynchronizationManager.getSynchronizations();
      }

      /**
       * Spring ends no transaction whose beforeCommit has thrown a TransactionException. All later
       * methods of the thread would take part in it, return, and never commit.
       */
      @Override
      public void afterCompletion(int status) {
        try {
          if (transactions.getStatus() != Status.STATUS_NO_TRANSACTION) {
            transactions.rollback();
          }
        } catch (SystemException e) {
          throw new TransactionSystemException("could not roll back", e);
        }
      }
    }
  }

  /** Is loaded only if the application has spring-jdbc. */
  private static final class Jdbc {
    static @Nullable RuntimeException translate(String task, SQLException refusal) {
      return new SQLExceptionSubclassTranslator().translate(task, null, refusal);
    }
  }
}

package io.github.multipaxos.spring.boot;

import io.github.multipaxos.logging.AsyncLogger;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Rolls back a transaction that has changed entities which its manager will not flush. Spring would
 * report a commit. For a database without XA, it only warns.
 *
 * @param name that of the manager's bean
 * @param isJta whether the manager is for JTA, and so flushes those units and no others
 */
record UnsavedEntities(String name, boolean isJta, PersistenceUnits units, AtomicBoolean hasWarned)
    implements TransactionExecutionListener {

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure != null || !TransactionSynchronizationManager.isSynchronizationActive()) {
      return;
    }
    // One that is in use already belongs to an outer transaction of its own manager.
    List<EntityManagers.Unit> foreign =
        units.units(!isJta).stream().filter(it -> inUse(it) == null).toList();
    if (!foreign.isEmpty()) {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean isReadOnly) {
              foreign.forEach(it -> requireSaved(it, isReadOnly));
            }
          });
    }
  }

  private static @Nullable EntityManager inUse(EntityManagers.Unit unit) {
    return TransactionSynchronizationManager.getResource(unit.factory())
                instanceof EntityManagerHolder holder
            && holder.isSynchronizedWithTransaction()
        ? holder.getEntityManager()
        : null;
  }

  /**
   * The application may save the entities with their own manager, so a rollback would be wrong.
   * Even a search for changes would disturb it, because Hibernate 6 then runs cascades and
   * callbacks.
   */
  private void warnOfUse(EntityManager manager) {
    if (manager.isOpen() && !manager.isJoinedToTransaction() && !hasWarned.getAndSet(true)) {
      AsyncLogger.of(UnsavedEntities.class)
          .warn(
              "the transaction manager '{}' does not save the entities of another manager, which {} has"
                  + " used; if you change them, save them with the manager of their EntityManagerFactory",
              name,
              Objects.requireNonNullElse(
                  TransactionSynchronizationManager.getCurrentTransactionName(), "a transaction"));
    }
  }

  private void requireSaved(EntityManagers.Unit unit, boolean isReadOnly) {
    EntityManager manager = inUse(unit);
    if (manager == null || (!isJta && manager.isJoinedToTransaction())) {
      return;
    }
    if (units.isWithoutXa(unit)) {
      if (!isReadOnly) {
        warnOfUse(manager);
      }
    } else if (EntityManagers.isDirty(manager).orElse(!isReadOnly)) {
      throw new IllegalStateException(
          "the transaction manager '"
              + name
              + "' cannot save the entities of another manager, so all is rolled back; change them"
              + " in a method whose @Transactional names the manager of their EntityManagerFactory");
    }
  }
}

package io.github.multipaxos.spring.boot;

import io.github.multipaxos.commit.JakartaTransactions;
import io.github.multipaxos.logging.AsyncLogger;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.RollbackException;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.Transaction;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.support.PersistenceExceptionTranslator;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Gives the entity managers of one transaction the life that they have under Spring's manager for
 * JPA. Under JTA, that of the request would join only if it is called, and any other would be
 * closed before the last flush and the callbacks.
 */
final class EntityManagers
    implements AtomicTransactionManager.Entities, TransactionSynchronization {

  /**
   * A persistence unit for JTA.
   *
   * @param shared Spring's proxy for the entity manager of the calling thread
   */
  record Unit(
      EntityManagerFactory factory, EntityManager shared, PersistenceExceptionTranslator dialect) {}

  /** The holders of unfinished transactions. They stay bound during afterCompletion. */
  private static final Set<EntityManagerHolder> IN_USE = ConcurrentHashMap.newKeySet();

  private final List<Unit> units;
  private final JakartaTransactions transactions;
  private final Map<Unit, EntityManagerHolder> holders = new HashMap<>();
  private final Map<Unit, EntityManagerHolder> setAside = new HashMap<>();
  private final Map<Unit, EntityManagerHolder> unusedAndSuspended = new HashMap<>();
  private final Set<Unit> watched = new HashSet<>();
  private @Nullable Transaction suspended;
  private @Nullable Transaction inner;

  EntityManagers(List<Unit> units, JakartaTransactions transactions) {
    this.units = units;
    this.transactions = transactions;
  }

  private static @Nullable EntityManagerHolder bound(Unit unit) {
    return (EntityManagerHolder) TransactionSynchronizationManager.getResource(unit.factory());
  }

  private static void bind(Unit unit, EntityManagerHolder holder) {
    TransactionSynchronizationManager.bindResource(unit.factory(), holder);
  }

  private static void unbind(Unit unit) {
    TransactionSynchronizationManager.unbindResource(unit.factory());
  }

  /** Spring then also clears it after a rollback, and unbinds it while it is suspended. */
  private static void join(Unit unit) {
    if (bound(unit) != null) {
      EntityManagerFactoryUtils.getTransactionalEntityManager(unit.factory());
    }
  }

  @Override
  public void begin(boolean isNewTransaction, boolean isReadOnly) {
    if (!isNewTransaction) {
      units.forEach(EntityManagers::join);
      return;
    }
    TransactionSynchronizationManager.registerSynchronization(this);
    for (Unit unit : units) {
      EntityManagerHolder holder = bound(unit);
      if (holder != null && IN_USE.contains(holder)) {
        unbind(unit);
        setAside.put(unit, holder);
        holder = null;
      }
      if (holder == null) {
        holder = new Own(unit, isReadOnly);
        bind(unit, holder);
      } else {
        join(unit);
      }
      holders.put(unit, holder);
      IN_USE.add(holder);
    }
  }

  @Override
  public void beforeMark() {
    for (Unit unit : units) {
      try {
        join(unit);
      } catch (RuntimeException e) { // it must not hide the cause of the mark
        AsyncLogger.of(EntityManagers.class).debug("could not open an EntityManager", e);
      }
    }
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void suspend() {
    suspended = transactions.getTransaction();
    holders.forEach(
        (unit, holder) -> {
          if (holder.isSynchronizedWithTransaction()) {
            if (suspended != null && watched.add(unit)) {
              watchConnections(holder.getEntityManager());
            }
          } else if (holder.equals(bound(unit))) {
            unbind(unit);
            unusedAndSuspended.put(unit, holder);
          }
        });
  }

  @Override
  public void resume() {
    suspended = null;
    unusedAndSuspended.forEach(EntityManagers::bind);
    unusedAndSuspended.clear();
  }

  /**
   * Hibernate takes a connection for each statement. A lazy load from an inner method would get one
   * of another transaction, and miss the rows of its own, which is therefore resumed for that step.
   */
  private void watchConnections(EntityManager manager) {
    if (isHibernate(manager)) {
      ClassLoader loader = manager.getDelegate().getClass().getClassLoader();
      Class<?> type = ClassUtils.resolveClassName("org.hibernate.SessionEventListener", loader);
      Object listeners = Array.newInstance(type, 1);
      Array.set(
          listeners,
          0,
          Proxy.newProxyInstance(
              loader,
              new Class<?>[] {type},
              (self, event, arguments) -> onEvent(event, arguments)));
      call(manager, "addEventListeners", listeners.getClass(), listeners);
    }
  }

  private @Nullable Object onEvent(Method event, Object @Nullable [] arguments)
      throws ReflectiveOperationException, InvalidTransactionException {
    if (event.getDeclaringClass() == Object.class) {
      return event.invoke(this, arguments);
    } else if (suspended != null && event.getName().equals("jdbcConnectionAcquisitionStart")) {
      inner = transactions.suspend();
      transactions.resume(suspended);
    } else if (suspended != null && event.getName().equals("jdbcConnectionAcquisitionEnd")) {
      suspended = transactions.suspend();
      transactions.resume(inner);
    }
    return null;
  }

  @Override
  public @Nullable RuntimeException translate(RuntimeException failure) {
    for (Unit unit : units) {
      RuntimeException usual = unit.dialect().translateExceptionIfPossible(failure);
      if (usual != null) {
        return usual;
      }
    }
    return holders.values().stream().anyMatch(EntityManagerHolder::isSynchronizedWithTransaction)
        ? new TransactionSystemException(
            "the transaction is rolled back, because its last flush has failed",
            new RollbackException(failure))
        : null;
  }

  @Override
  public void end() {
    holders.forEach(
        (unit, holder) -> {
          IN_USE.remove(holder);
          if (holder instanceof Own own) {
            TransactionSynchronizationManager.unbindResourceIfPossible(unit.factory());
            EntityManagerFactoryUtils.closeEntityManager(own.opened);
          }
        });
    setAside.forEach(EntityManagers::bind);
  }

  private static boolean isHibernate(EntityManager manager) {
    return manager.getDelegate().getClass().getName().startsWith("org.hibernate.");
  }

  /** Returns whether it has changes to flush, which only Hibernate tells. */
  static Optional<Boolean> isDirty(EntityManager manager) {
    return isHibernate(manager)
        ? Optional.ofNullable(
            (Boolean)
                ReflectionUtils.invokeMethod(
                    ClassUtils.getMethod(apiOf(manager), "isDirty"), manager.getDelegate()))
        : Optional.empty();
  }

  /** Calls a method of Hibernate's session, whose type this module cannot name. */
  private static void call(EntityManager manager, String name, Class<?> type, Object argument) {
    ReflectionUtils.invokeMethod(
        ClassUtils.getMethod(apiOf(manager), name, type), manager.getDelegate(), argument);
  }

  private static Class<?> apiOf(EntityManager manager) {
    return ClassUtils.resolveClassName(
        "org.hibernate.Session", manager.getDelegate().getClass().getClassLoader());
  }

  /** Opens its entity manager at the first use, for which a method may choose a tenant. */
  private static final class Own extends EntityManagerHolder {
    private final Unit unit;
    private final boolean isReadOnly;
    private @Nullable EntityManager opened;

    Own(Unit unit, boolean isReadOnly) {
      super(unit.shared()); // never used, but Spring 7 would fill an empty holder
      this.unit = unit;
      this.isReadOnly = isReadOnly;
      setTransactionActive(true); // an unsynchronized persistence context then gets its own
    }

    @Override
    public EntityManager getEntityManager() {
      EntityManager manager = opened;
      if (manager == null) {
        manager = unit.factory().createEntityManager();
        opened = manager;
        if (isReadOnly && isHibernate(manager)) {
          call(manager, "setDefaultReadOnly", boolean.class, true);
        }
      }
      return manager;
    }
  }
}

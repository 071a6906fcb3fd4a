package io.github.multipaxos.spring.boot;

import io.github.multipaxos.commit.JakartaTransactions;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.SynchronizationType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.DefaultJpaDialect;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** The persistence units of JPA that take part. Is loaded only if the application has JPA. */
final class PersistenceUnits implements AtomicTransactionManager.Units {

  private static final String PLATFORM = "hibernate.transaction.jta.platform";

  /**
   * A unit that is for JTA, or has a local manager of its own.
   *
   * @param origin the context that has brought it
   */
  private record Found(
      EntityManagers.Unit unit,
      EntityManagerFactory provided,
      boolean isJta,
      @Nullable Object database,
      ListableBeanFactory origin) {

    boolean isWithoutXa() {
      return !isJta && database == null;
    }
  }

  private final List<Found> all = new CopyOnWriteArrayList<>();

  /**
   * Adds the units that a context can see. Refuses one that no manager would ever flush, although
   * Spring would let it accept changes, and report a commit.
   *
   * @param hasManager whether a factory has a local manager of its own
   */
  void add(ListableBeanFactory beans, Predicate<Object> hasManager) {
    var factories =
        BeanFactoryUtils.beansOfTypeIncludingAncestors(
            beans, EntityManagerFactory.class, false, true);
    factories.forEach(
        (name, factory) -> {
          if (factory instanceof EntityManagerFactoryInfo info) {
            Found found =
                examine(
                    factory,
                    info.getNativeEntityManagerFactory(),
                    info.getJpaDialect(),
                    OtherManagers.databaseOf(info.getDataSource()),
                    beans);
            admit(name, found, hasManager);
          }
        });
    factories.forEach(
        (name, factory) -> {
          if (!(factory instanceof EntityManagerFactoryInfo)
              && all.stream().noneMatch(it -> it.provided().equals(factory))
              && !hasSessionsOfSpring(factory)) {
            admit(name, examine(factory, factory, null, null, beans), hasManager);
          }
        });
  }

  /** Forgets those that a child context has brought. */
  void remove(ListableBeanFactory beans) {
    all.removeIf(it -> it.origin().equals(beans));
  }

  private static Found examine(
      EntityManagerFactory factory,
      EntityManagerFactory provided,
      @Nullable JpaDialect dialect,
      @Nullable Object knownDatabase,
      ListableBeanFactory origin) {
    Object database = knownDatabase;
    for (Object value : propertiesOf(provided).values()) {
      database = database == null ? OtherManagers.databaseOf(value) : database;
    }
    var unit =
        new EntityManagers.Unit(
            factory,
            SharedEntityManagerCreator.createSharedEntityManager(factory),
            dialect == null ? new DefaultJpaDialect() : dialect);
    return new Found(unit, provided, isJta(provided), database, origin);
  }

  private void admit(String name, Found found, Predicate<Object> hasManager) {
    EntityManagerFactory factory = found.unit().factory();
    if ((found.isWithoutXa() && !hasManager.test(factory))
        || all.stream().anyMatch(it -> it.unit().factory().equals(factory))) {
      return;
    }
    if (!found.isJta() && !hasManager.test(factory)) {
      throw new IllegalStateException(
          "the EntityManagerFactory '"
              + name
              + "' takes no part in transactions, so its changes would be lost; build it with"
              + " Spring Boot's EntityManagerFactoryBuilder and jta(true)");
    }
    all.add(found);
  }

  /** Spring flushes those of a LocalSessionFactoryBean by rules of its own. */
  private static boolean hasSessionsOfSpring(EntityManagerFactory factory) {
    return String.valueOf(propertiesOf(factory).get("hibernate.current_session_context_class"))
        .endsWith(".SpringSessionContext");
  }

  private static Map<String, Object> propertiesOf(EntityManagerFactory factory) {
    try {
      return factory.getProperties();
    } catch (RuntimeException e) {
      return Map.of(); // such as a router that has no target outside of a request
    }
  }

  private static boolean isJta(EntityManagerFactory factory) {
    if (factory.getClass().getName().startsWith("org.hibernate.")
        && factory.getProperties().keySet().stream().noneMatch(it -> it.startsWith(PLATFORM))) {
      return false; // it cannot find the transaction manager
    }
    try {
      // By the specification, only a factory for JTA accepts a type of synchronization.
      factory.createEntityManager(SynchronizationType.SYNCHRONIZED).close();
      return true;
    } catch (RuntimeException e) {
      return !(e instanceof IllegalStateException); // others come later, as for lack of a tenant
    }
  }

  /** Returns those for JTA, or the others. */
  List<EntityManagers.Unit> units(boolean isJta) {
    return all.stream().filter(it -> it.isJta() == isJta).map(Found::unit).toList();
  }

  /** Returns whether a unit is for a database that takes no part in atomic commit. */
  boolean isWithoutXa(EntityManagers.Unit unit) {
    return all.stream()
        .anyMatch(it -> it.unit().factory().equals(unit.factory()) && it.isWithoutXa());
  }

  /** Returns whether an object is the factory or the database of a unit for JTA. */
  boolean needsJta(Object resource) {
    Object database = OtherManagers.databaseOf(resource);
    return all.stream()
        .filter(Found::isJta)
        .anyMatch(
            it ->
                it.unit().factory().equals(resource)
                    || (database != null && database.equals(it.database())));
  }

  @Override
  public AtomicTransactionManager.Entities forTransaction(JakartaTransactions transactions) {
    List<EntityManagers.Unit> units = units(true);
    return units.isEmpty()
        ? AtomicTransactionManager.Entities.NONE
        : new EntityManagers(units, transactions);
  }
}

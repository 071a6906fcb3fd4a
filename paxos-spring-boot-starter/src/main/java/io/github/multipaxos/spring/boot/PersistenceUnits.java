package io.github.multipaxos.spring.boot;

import io.github.multipaxos.commit.JakartaTransactions;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.SynchronizationType;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** The persistence units of JPA that take part. Is loaded only if the application has JPA. */
final class PersistenceUnits implements AtomicTransactionManager.Units {

  private static final String PLATFORM = "hibernate.transaction.jta.platform";

  private final List<EntityManagers.Unit> units = new ArrayList<>();

  /**
   * Refuses a unit that knows nothing of the transactions of its data source. Spring would let it
   * accept changes, never flush them, and report a commit.
   */
  PersistenceUnits(ListableBeanFactory beans) {
    for (String id :
        beans.getBeanNamesForType(AbstractEntityManagerFactoryBean.class, false, false)) {
      var unit = beans.getBean(id, AbstractEntityManagerFactoryBean.class);
      String name = BeanFactoryUtils.transformedBeanName(id);
      if (isJta(unit.getNativeEntityManagerFactory())) {
        var factory = beans.getBean(name, EntityManagerFactory.class);
        units.add(
            new EntityManagers.Unit(
                factory, SharedEntityManagerCreator.createSharedEntityManager(factory), unit));
      } else if (OtherManagers.enlists(unit.getDataSource())) {
        throw new IllegalStateException(
            "the EntityManagerFactory '"
                + name
                + "' takes no part in transactions, so its changes would be lost; build it with"
                + " Spring Boot's EntityManagerFactoryBuilder and jta(true), and remove its"
                + " JpaTransactionManager if it has one");
      }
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

  boolean isEmpty() {
    return units.isEmpty();
  }

  /** Returns whether an object is the factory of one of them. */
  boolean has(Object factory) {
    return units.stream().anyMatch(it -> it.factory().equals(factory));
  }

  @Override
  public AtomicTransactionManager.Entities forTransaction(JakartaTransactions transactions) {
    return new EntityManagers(units, transactions);
  }
}

package io.github.multipaxos.spring.boot;

import io.github.multipaxos.commit.EnlistingDataSource;
import io.github.multipaxos.commit.JakartaTransactions;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Deals with the application's own transaction managers. Under them, each statement in another
 * database would commit alone, and entities would never be flushed.
 */
final class OtherManagers implements BeanPostProcessor {

  /** Spring Data asks for this name. */
  static final String USUAL_NAME = "transactionManager";

  private static final String FACTORY_BEAN =
      "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean";

  /** Replaces a plain manager for JTA over our transactions, and keeps its settings. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof JtaTransactionManager plain
        && plain.getClass() == JtaTransactionManager.class
        && plain.getTransactionManager() instanceof JakartaTransactions transactions) {
      AtomicTransactionManager manager = new AtomicTransactionManager(transactions);
      BeanUtils.copyProperties(plain, manager);
      return manager;
    }
    return bean;
  }

  /** Refuses those that could lose work, and gives the persistence units to ours. */
  static void check(ListableBeanFactory beans) {
    var all = beans.getBeansOfType(PlatformTransactionManager.class);
    TransactionManagementConfigurer configurer =
        beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique();
    TransactionManager usual =
        configurer == null
            ? beans.getBeanProvider(TransactionManager.class).getIfUnique()
            : configurer.annotationDrivenTransactionManager();
    refuse(
        all,
        it ->
            it instanceof JtaTransactionManager
                || it.equals(usual)
                || it.equals(all.get(USUAL_NAME)),
        "would run @Transactional methods in place of the manager for atomic commit; remove that"
            + " bean. If it serves a resource without XA, make it @Fallback and not @Primary, and"
            + " do not call it '"
            + USUAL_NAME
            + "'");
    ClassLoader loader = OtherManagers.class.getClassLoader();
    if (!ClassUtils.isPresent("jakarta.persistence.EntityManagerFactory", loader)
        || !ClassUtils.isPresent(FACTORY_BEAN, loader)) {
      return;
    }
    PersistenceUnits units = new PersistenceUnits(beans);
    if (units.isEmpty()) {
      return;
    }
    refuse(
        all,
        it ->
            it instanceof ResourceTransactionManager local
                && (enlists(local.getResourceFactory()) || units.has(local.getResourceFactory())),
        "is for a database of atomic commit, and would lose changes of entities; remove that bean,"
            + " and its name from @Transactional and transactionManagerRef");
    beans.getBeansOfType(AtomicTransactionManager.class).values().forEach(it -> it.serve(units));
  }

  private static void refuse(
      Map<String, PlatformTransactionManager> all,
      Predicate<PlatformTransactionManager> isHarmful,
      String why) {
    all.forEach(
        (name, manager) -> {
          if (!(manager instanceof AtomicTransactionManager) && isHarmful.test(manager)) {
            throw new IllegalStateException("the transaction manager '" + name + "' " + why);
          }
        });
  }

  static boolean enlists(@Nullable Object resource) {
    try {
      return resource instanceof DataSource it && it.isWrapperFor(EnlistingDataSource.class);
    } catch (SQLException | RuntimeException e) {
      return false; // such as a router that has no target outside of a request
    }
  }
}

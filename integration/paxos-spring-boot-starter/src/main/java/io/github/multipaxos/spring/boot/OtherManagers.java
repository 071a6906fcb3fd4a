package io.github.multipaxos.spring.boot;

import io.github.multipaxos.commit.EnlistingDataSource;
import io.github.multipaxos.commit.JakartaTransactions;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.transaction.ConfigurableTransactionManager;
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
final class OtherManagers
    implements BeanPostProcessor, ApplicationListener<ApplicationContextEvent> {

  /** Spring Data asks for this name. */
  static final String USUAL_NAME = "transactionManager";

  private static final String FACTORY_BEAN =
      "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean";

  /** Is null before the check, and without JPA. */
  private volatile @Nullable PersistenceUnits units;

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
  void check(ListableBeanFactory beans) {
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
            !isOverOurs(it)
                && (it instanceof JtaTransactionManager
                    || it.equals(usual)
                    || it.equals(all.get(USUAL_NAME))),
        "would run @Transactional methods in place of the manager for atomic commit; remove that"
            + " bean. If it serves a resource without XA, make it @Fallback and not @Primary, and"
            + " do not call it '"
            + USUAL_NAME
            + "'");
    refuse(
        all,
        it -> isOverOurs(it) && ignoresIsolation(it),
        "would ignore isolation levels; remove that bean, or make it a plain JtaTransactionManager");
    ClassLoader loader = OtherManagers.class.getClassLoader();
    if (ClassUtils.isPresent("jakarta.persistence.EntityManagerFactory", loader)
        && ClassUtils.isPresent(FACTORY_BEAN, loader)) {
      PersistenceUnits found = new PersistenceUnits();
      serve(beans, found);
      units = found;
    }
  }

  /** A child context without atomic commit of its own uses our manager for its units. */
  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    PersistenceUnits known = units;
    ApplicationContext context = event.getApplicationContext();
    if (known == null || context.containsLocalBean(XaBeans.TRANSACTIONS)) {
      return;
    }
    if (event instanceof ContextClosedEvent) {
      known.remove(context);
    } else if (event instanceof ContextRefreshedEvent) {
      try {
        serve(context, known);
      } catch (RuntimeException e) {
        known.remove(context);
        throw e;
      }
    }
  }

  private static void serve(ListableBeanFactory beans, PersistenceUnits units) {
    var all =
        BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, PlatformTransactionManager.class);
    units.add(
        beans,
        factory ->
            all.values().stream()
                .anyMatch(
                    it ->
                        it instanceof ResourceTransactionManager local
                            && factory.equals(local.getResourceFactory())));
    refuse(
        all,
        it ->
            it instanceof ResourceTransactionManager local
                && units.needsJta(local.getResourceFactory()),
        "is for the database of a persistence unit for JTA, and would lose changes of entities;"
            + " remove that bean, and its name from @Transactional and transactionManagerRef");
    refuse(
        all,
        it -> isOverOurs(it) && !units.units(true).isEmpty(),
        "would lose changes of entities; remove that bean, or make it a plain JtaTransactionManager");
    all.forEach(
        (name, manager) -> {
          if (manager instanceof ConfigurableTransactionManager it
              && it.getTransactionExecutionListeners().stream()
                  .noneMatch(UnsavedEntities.class::isInstance)) {
            it.addListener(
                new UnsavedEntities(
                    name, it instanceof JtaTransactionManager, units, new AtomicBoolean()));
            if (it instanceof AtomicTransactionManager ours) {
              ours.serve(units);
            }
          }
        });
  }

  /** Spring's manager refuses a level unless it is told to accept it, and then does nothing. */
  private static boolean ignoresIsolation(PlatformTransactionManager manager) {
    String field = "allowCustomIsolationLevels"; // has no getter
    DirectFieldAccessor fields = new DirectFieldAccessor(manager);
    return fields.isReadableProperty(field) && Objects.equals(fields.getPropertyValue(field), true);
  }

  /** Such a manager runs the transactions of atomic commit, so it is allowed without JPA. */
  private static boolean isOverOurs(PlatformTransactionManager manager) {
    return manager instanceof JtaTransactionManager jta
        && jta.getTransactionManager() instanceof JakartaTransactions;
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

  /** Returns the data source of atomic commit that an object is or wraps, if any. */
  static @Nullable Object databaseOf(@Nullable Object resource) {
    try {
      return resource instanceof DataSource it && it.isWrapperFor(EnlistingDataSource.class)
          ? it.unwrap(EnlistingDataSource.class)
          : null;
    } catch (SQLException | RuntimeException e) {
      return null; // such as a router that has no target outside of a request
    }
  }
}

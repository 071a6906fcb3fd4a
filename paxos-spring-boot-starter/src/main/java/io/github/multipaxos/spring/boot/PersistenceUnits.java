package io.github.multipaxos.spring.boot;

import io.github.multipaxos.commit.EnlistingDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Refuses a persistence unit of JPA that knows nothing of the transactions. Spring would let it
 * accept changes, never flush them, and report a commit.
 */
final class PersistenceUnits {

  private static final String FACTORY_BEAN =
      "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean";
  private static final String PLATFORM = "hibernate.transaction.jta.platform";

  private PersistenceUnits() {}

  static void check(ListableBeanFactory beans) {
    ClassLoader loader = ClassUtils.getDefaultClassLoader();
    if (!ClassUtils.isPresent(FACTORY_BEAN, loader)
        || !ClassUtils.isPresent("jakarta.persistence.EntityManagerFactory", loader)
        || !beans.getBeansOfType(PlatformTransactionManager.class).values().stream()
            .allMatch(JtaTransactionManager.class::isInstance)) { // another may serve the unit
      return;
    }
    Class<?> type = ClassUtils.resolveClassName(FACTORY_BEAN, loader);
    for (String name : beans.getBeanNamesForType(type, false, false)) {
      Object unit = beans.getBean(name);
      try {
        if (type.getMethod("getDataSource").invoke(unit) instanceof DataSource source
            && enlists(source)
            && !isJta(type.getMethod("getNativeEntityManagerFactory"), unit)) {
          throw new IllegalStateException(
              "the EntityManagerFactory '"
                  + name.replace("&", "")
                  + "' takes no part in transactions, so its changes would be lost; build it with"
                  + " Spring Boot's EntityManagerFactoryBuilder and jta(true)");
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("could not examine the bean '" + name + "'", e);
      }
    }
  }

  private static boolean enlists(DataSource source) {
    try {
      return source.isWrapperFor(EnlistingDataSource.class);
    } catch (SQLException | RuntimeException e) {
      return false; // such as a router that has no target outside of a request
    }
  }

  private static boolean isJta(Method getter, Object unit) throws ReflectiveOperationException {
    Class<?> api = getter.getReturnType();
    Object factory = getter.invoke(unit);
    if (factory.getClass().getName().startsWith("org.hibernate.")
        && api.getMethod("getProperties").invoke(factory) instanceof Map<?, ?> properties
        && properties.keySet().stream().noneMatch(it -> String.valueOf(it).startsWith(PLATFORM))) {
      return false; // it cannot find the transaction manager
    }
    // By the specification, only a factory for JTA accepts a type of synchronization.
    Class<?> type =
        Class.forName("jakarta.persistence.SynchronizationType", true, api.getClassLoader());
    try {
      Object manager =
          api.getMethod("createEntityManager", type)
              .invoke(factory, type.getField("SYNCHRONIZED").get(null));
      api.getMethod("createEntityManager").getReturnType().getMethod("close").invoke(manager);
      return true;
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof IllegalStateException) {
        return false;
      }
      throw e;
    }
  }
}

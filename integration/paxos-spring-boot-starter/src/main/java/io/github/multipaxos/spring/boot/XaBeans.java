package io.github.multipaxos.spring.boot;

import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.commit.EnlistingConnectionFactory;
import io.github.multipaxos.commit.EnlistingDataSource;
import io.github.multipaxos.commit.JakartaTransactions;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Puts a bean that enlists in the place of each XA bean of the application, which moves to {@code
 * NAME.xa}. A second bean beside it would not do: most XA classes of drivers are also plain data
 * sources or connection factories, and whoever got one would commit alone.
 */
final class XaBeans implements ImportBeanDefinitionRegistrar {

  static final String COMMIT = "paxosAtomicCommit";
  static final String TRANSACTIONS = "paxosJakartaTransactions";

  private static final String SUFFIX = ".xa";
  private static final int MAX_CONNECTIONS = 10;
  private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(30);

  private final ConfigurableListableBeanFactory beans;

  XaBeans(BeanFactory beans) {
    this.beans = (ConfigurableListableBeanFactory) beans;
  }

  @Override
  public void registerBeanDefinitions(AnnotationMetadata unused, BeanDefinitionRegistry registry) {
    require("jakarta.transaction.TransactionManager", "jakarta.transaction-api");
    require("org.springframework.transaction.jta.JtaTransactionManager", "spring-tx");
    replaceAll(registry, name -> true);
  }

  void replaceAll(BeanDefinitionRegistry registry, Predicate<String> isWanted) {
    for (String name : namesOf(XADataSource.class).stream().filter(isWanted).toList()) {
      replace(registry, name, EnlistingDataSource.class, it -> dataSource(it, name));
    }
    if (hasJms()) {
      new Jms().replaceFactories(registry, isWanted);
    }
  }

  private void require(String type, String artifact) {
    if (!ClassUtils.isPresent(type, beans.getBeanClassLoader())) {
      throw new IllegalStateException(
          "paxos.transactions.enabled needs " + artifact + "; add that dependency");
    }
  }

  private boolean hasJms() {
    return ClassUtils.isPresent("jakarta.jms.XAConnectionFactory", beans.getBeanClassLoader());
  }

  private List<String> namesOf(Class<?> type) {
    return List.of(beans.getBeanNamesForType(type, true, false));
  }

  private <T> void replace(
      BeanDefinitionRegistry registry,
      String name,
      Class<T> type,
      Function<JakartaTransactions, T> create) {
    if (!registry.containsBeanDefinition(name)
        || !(registry.getBeanDefinition(name) instanceof AbstractBeanDefinition xa)) {
      throw new IllegalStateException(
          "the XA bean '" + name + "' has no definition; declare it with @Bean");
    }
    RootBeanDefinition enlisting =
        new RootBeanDefinition(type, () -> create.apply(beans.getBean(JakartaTransactions.class)));
    enlisting.setDependsOn(TRANSACTIONS);
    // Spring looks for the qualifiers of a @Bean method in the decorated definition.
    enlisting.setDecoratedDefinition(new BeanDefinitionHolder(xa, name + SUFFIX));
    enlisting.copyQualifiersFrom(xa);
    enlisting.setPrimary(xa.isPrimary());
    enlisting.setFallback(xa.isFallback());
    enlisting.setAutowireCandidate(xa.isAutowireCandidate());
    enlisting.setDefaultCandidate(xa.isDefaultCandidate());
    xa.setPrimary(false);
    xa.setAutowireCandidate(false);
    registry.removeBeanDefinition(name);
    registry.registerBeanDefinition(name + SUFFIX, xa);
    registry.registerBeanDefinition(name, enlisting);
  }

  /** Gives the application's beans their places back, and returns their names. */
  List<String> undo(BeanDefinitionRegistry registry) {
    List<String> names = new ArrayList<>();
    for (String name : registry.getBeanDefinitionNames()) {
      if (registry.containsBeanDefinition(name + SUFFIX)
          && registry.getBeanDefinition(name) instanceof RootBeanDefinition enlisting
          && enlisting.getDecoratedDefinition() != null) {
        BeanDefinition xa = registry.getBeanDefinition(name + SUFFIX);
        xa.setPrimary(enlisting.isPrimary());
        xa.setAutowireCandidate(enlisting.isAutowireCandidate());
        registry.removeBeanDefinition(name + SUFFIX);
        registry.removeBeanDefinition(name);
        registry.registerBeanDefinition(name, xa);
        names.add(name);
      }
    }
    return names;
  }

  private EnlistingDataSource dataSource(JakartaTransactions transactions, String name) {
    Settings settings = beans.getBean(PaxosProperties.class).settings();
    return new EnlistingDataSource(
        transactions,
        name,
        settings
            .get("transactions.max-connections", it -> (int) Values.number(it, 1, 100_000))
            .orElse(MAX_CONNECTIONS),
        settings
            .get("transactions.connection-timeout", Values::duration)
            .orElse(CONNECTION_TIMEOUT));
  }

  /** Adds the resources that have been replaced, and warns of the beans that stay outside. */
  void addTo(AtomicCommit.Builder builder) {
    List<String> names = new ArrayList<>(replaced(XADataSource.class));
    names.forEach(name -> builder.resource(name, original(name, XADataSource.class)));
    warnOfOthers(DataSource.class, EnlistingDataSource.class);
    if (hasJms()) {
      names.addAll(new Jms().addFactories(builder));
    }
    if (names.isEmpty()) {
      throw new IllegalStateException(
          "paxos.transactions.enabled needs a bean of type XADataSource or XAConnectionFactory; add"
              + " a @Bean method with that return type");
    }
  }

  private List<String> replaced(Class<?> type) {
    return namesOf(type).stream()
        .filter(it -> it.endsWith(SUFFIX))
        .map(it -> it.substring(0, it.length() - SUFFIX.length()))
        .toList();
  }

  private <T> T original(String name, Class<T> type) {
    beans.registerDependentBean(name + SUFFIX, COMMIT); // for the order of the shutdown
    return TrainingRun.isOn()
        ? TrainingRun.unreachable(name, type)
        : beans.getBean(name + SUFFIX, type);
  }

  private void warnOfOthers(Class<?> plain, Class<?> enlisting) {
    List<String> own = namesOf(enlisting);
    for (String name : namesOf(plain)) {
      if (!own.contains(name) && !name.endsWith(SUFFIX)) {
        AsyncLogger.of(XaBeans.class)
            .warn(
                "the bean '{}' takes no part in transactions, unless it delegates to one of {};"
                    + " declare it as an XA{}",
                name,
                own,
                plain.getSimpleName());
      }
    }
  }

  /** Is loaded only if the application has JMS. */
  private final class Jms {
    void replaceFactories(BeanDefinitionRegistry registry, Predicate<String> isWanted) {
      for (String name : namesOf(XAConnectionFactory.class).stream().filter(isWanted).toList()) {
        replace(
            registry,
            name,
            EnlistingConnectionFactory.class,
            it -> new EnlistingConnectionFactory(it, name));
      }
    }

    List<String> addFactories(AtomicCommit.Builder builder) {
      List<String> names = replaced(XAConnectionFactory.class);
      for (String name : names) {
        EnlistingConnectionFactory.addResource(
            builder, name, original(name, XAConnectionFactory.class));
      }
      warnOfOthers(ConnectionFactory.class, EnlistingConnectionFactory.class);
      return names;
    }
  }
}

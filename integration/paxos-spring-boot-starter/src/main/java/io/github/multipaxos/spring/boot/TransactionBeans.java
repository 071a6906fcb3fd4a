package io.github.multipaxos.spring.boot;

import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.commit.JakartaTransactions;
import io.github.multipaxos.coordination.Coordination;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.jta.JtaTransactionManager;

/** Runs {@code @Transactional} by atomic commit, if the properties ask for it. */
@Configuration(proxyBeanMethods = false)
@Conditional(OnProperties.Transactions.class)
@Import(XaBeans.class)
final class TransactionBeans {

  /** Without these classes, {@link XaBeans} tells which dependency is missing. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        "jakarta.transaction.TransactionManager",
        "org.springframework.transaction.jta.JtaTransactionManager"
      })
  static final class Managers {

    private static final String TIMEOUT = "spring.transaction.default-timeout";

    @Bean(XaBeans.COMMIT)
    @Lazy(false) // its resolvers finish the transactions of other instances
    AtomicCommit paxosAtomicCommit(Optional<Coordination> coordination, BeanFactory beans) {
      AtomicCommit.Builder builder =
          AtomicCommit.builder(
              coordination.orElseThrow(
                  () ->
                      new IllegalStateException(
                          "paxos.transactions.enabled needs the lock service; "
                              + MissingLocks.NEXT_STEP)));
      new XaBeans(beans).addTo(builder);
      return builder.start();
    }

    @Bean(XaBeans.TRANSACTIONS)
    JakartaTransactions paxosJakartaTransactions(AtomicCommit commit, Environment environment) {
      String text = environment.getProperty(TIMEOUT, "60s");
      try {
        Duration timeout = DurationStyle.detectAndParse(text.strip(), ChronoUnit.SECONDS);
        return new JakartaTransactions(commit, timeout);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(TIMEOUT + ": " + e.getMessage(), e);
      }
    }

    /** Where it gives way to a bean that is no substitute, the check names that bean. */
    @Bean
    @ConditionalOnMissingBean(value = JtaTransactionManager.class, name = OtherManagers.USUAL_NAME)
    JtaTransactionManager transactionManager(
        JakartaTransactions transactions, ObjectProvider<TransactionExecutionListener> listeners) {
      JtaTransactionManager manager = new AtomicTransactionManager(transactions);
      listeners.orderedStream().forEach(manager::addListener);
      return manager;
    }

    @Bean
    @Lazy(false)
    SmartInitializingSingleton paxosPersistenceUnitCheck(
        ListableBeanFactory beans, OtherManagers others) {
      return () -> others.check(beans);
    }

    @Bean
    static OtherManagers paxosOtherManagers() {
      return new OtherManagers();
    }
  }
}

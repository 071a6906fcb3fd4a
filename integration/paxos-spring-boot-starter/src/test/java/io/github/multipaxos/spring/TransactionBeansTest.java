package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.commit.EnlistingDataSource;
import io.github.multipaxos.commit.JakartaTransactions;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.SimpleTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** The wiring. paxos-frameworks runs whole applications with JPA and JMS. */
class TransactionBeansTest {

  @TempDir Path data;

  private ApplicationContextRunner member(String... properties) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
        .withPropertyValues(
            "paxos.id=1",
            "paxos.members=1=127.0.0.1:" + Loopback.freePort(),
            "paxos.data=" + data,
            "paxos.segment-bytes=1m",
            "paxos.max-reconnect=50ms",
            "paxos.client.ttl=1m",
            "paxos.client.timeout=1m",
            "orders.url=jdbc:h2:mem:orders",
            "stock.url=jdbc:h2:mem:stock")
        .withPropertyValues(properties);
  }

  record Shop(DataSource usual, DataSource stock, AtomicBoolean hasWorkedAtTheEnd)
      implements AutoCloseable {
    @Override
    public void close() throws SQLException {
      try (Connection connection = stock.getConnection()) {
        hasWorkedAtTheEnd.set(connection.isValid(0));
      }
    }
  }

  @Configuration
  @EnableConfigurationProperties
  static class Databases {
    @Bean
    Shop shop(DataSource usual, @Qualifier("warehouse") DataSource qualified) {
      return new Shop(usual, qualified, new AtomicBoolean());
    }

    @Bean
    @Primary
    @ConfigurationProperties("orders")
    XADataSource orders() {
      return new JdbcDataSource();
    }

    @Bean
    @Qualifier("warehouse")
    @ConfigurationProperties("stock")
    JdbcDataSource stock() {
      return new JdbcDataSource();
    }
  }

  @Test
  void putsAPoolThatEnlistsInThePlaceOfEachXaDataSource() {
    Shop[] shop = new Shop[1];

    member(
            "paxos.transactions.enabled=true",
            "paxos.transactions.maxConnections=1",
            "paxos.transactions.connection-timeout=0")
        .withClassLoader(new FilteredClassLoader("jakarta.jms"))
        .withUserConfiguration(Databases.class)
        .run(
            context -> {
              shop[0] = context.getBean(Shop.class);
              assertThat(shop[0].usual()).isSameAs(context.getBean("orders"));
              assertThat(shop[0].stock()).isInstanceOf(EnlistingDataSource.class);
              assertThat(describe(shop[0].stock())).isEqualTo("STOCK, auto-commit true");
              String inside =
                  new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                      .execute(status -> describe(shop[0].usual()));
              assertThat(inside).isEqualTo("ORDERS, auto-commit false");
              try (Connection only = shop[0].usual().getConnection()) {
                assertThat(only.isClosed()).isFalse();
                assertThat(describe(shop[0].usual())).startsWith("all 1 connections");
              }
            });

    assertThat(shop[0].hasWorkedAtTheEnd()).isTrue();
  }

  @Test
  void commitsInTwoDatabasesBesideAStateMachineOrNamesTheNextStep() {
    ApplicationContextRunner application =
        member("paxos.transactions.enabled=true")
            .withClassLoader(new FilteredClassLoader("jakarta.jms"))
            .withUserConfiguration(Databases.class, GroupsTest.Words.class);
    assertFails(application, "needs the lock service; set paxos.coordination=true");

    application
        .withPropertyValues("paxos.coordination=true")
        .run(
            context -> {
              Shop shop = context.getBean(Shop.class);
              List<DataSource> both = List.of(shop.usual(), shop.stock());
              both.forEach(it -> update(it, "CREATE TABLE sold (id INT)"));
              new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                  .executeWithoutResult(
                      status -> both.forEach(it -> update(it, "INSERT INTO sold VALUES (1)")));

              assertThat(both).map(it -> update(it, "DELETE FROM sold")).containsExactly(1, 1);
              assertThat(context.getBean(PaxosHost.class).groups())
                  .containsOnlyKeys("main", "coordination");
            });
  }

  private ApplicationContextRunner shop() {
    return member("paxos.transactions.enabled=true")
        .withClassLoader(new FilteredClassLoader("jakarta.jms"))
        .withUserConfiguration(Databases.class);
  }

  /** A manager of something else than the databases. */
  private static final class Foreign implements PlatformTransactionManager {
    @Override
    public TransactionStatus getTransaction(TransactionDefinition definition) {
      return new SimpleTransactionStatus();
    }

    @Override
    public void commit(TransactionStatus status) {}

    @Override
    public void rollback(TransactionStatus status) {}
  }

  @Test
  void refusesAnotherManagerThatWouldRunTheTransactions() {
    assertFails(
        shop().withBean("former", Foreign.class, Foreign::new, it -> it.setPrimary(true)),
        "the transaction manager 'former' would run");
    assertFails(
        shop().withBean("transactionManager", Foreign.class, Foreign::new),
        "the transaction manager 'transactionManager' would run");
  }

  @Configuration
  static class OwnManagers {
    @Bean
    JtaTransactionManager transactionManager(JakartaTransactions transactions) {
      JtaTransactionManager manager = new JtaTransactionManager(transactions, transactions);
      manager.setAllowCustomIsolationLevels(true);
      manager.setDefaultTimeout(77);
      return manager;
    }

    @Bean
    @Fallback
    PlatformTransactionManager documents() {
      return new Foreign();
    }
  }

  @Test
  void givesTheApplicationsManagerForJtaTheIsolationLevels() {
    shop()
        .withUserConfiguration(OwnManagers.class)
        .run(
            context -> {
              var template =
                  new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
              template.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
              Integer level =
                  template.execute(status -> isolationOf(context.getBean(Shop.class).stock()));

              assertThat(level).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
              assertThat(context.getBean(JtaTransactionManager.class).getDefaultTimeout())
                  .isEqualTo(77);
            });
  }

  @Configuration
  static class Subclass {
    @Bean
    JtaTransactionManager transactionManager(
        JakartaTransactions transactions, Environment environment) {
      JtaTransactionManager manager = new JtaTransactionManager(transactions, transactions) {};
      manager.setAllowCustomIsolationLevels(environment.containsProperty("any-level"));
      return manager;
    }
  }

  @Test
  void admitsASubclassOfTheManagerForJtaUnlessItIgnoresIsolationLevels() {
    shop()
        .withUserConfiguration(Subclass.class)
        .run(
            context -> {
              String inside =
                  new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                      .execute(status -> describe(context.getBean(Shop.class).usual()));
              assertThat(inside).isEqualTo("ORDERS, auto-commit false");
            });
    assertFails(
        shop().withUserConfiguration(Subclass.class).withPropertyValues("any-level=true"),
        "'transactionManager' would ignore isolation levels");
  }

  private static int isolationOf(DataSource source) {
    try (Connection connection = source.getConnection()) {
      return connection.getTransactionIsolation();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static int update(DataSource source, String sql) {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String describe(DataSource source) {
    try (Connection connection = source.getConnection()) {
      return connection.getCatalog() + ", auto-commit " + connection.getAutoCommit();
    } catch (SQLException e) {
      return e.getMessage();
    }
  }

  @Test
  void leavesTheBeansAloneUnlessItIsAsked() {
    member()
        .withBean("stock", JdbcDataSource.class)
        .run(
            context -> {
              assertThat(context).doesNotHaveBean(AtomicCommit.class);
              assertThat(context.getBean("stock")).isInstanceOf(JdbcDataSource.class);
            });
  }

  @Test
  void namesWhatIsMissing() {
    assertFails(member("paxos.transactions.max-connections=5"), "paxos.transactions.enabled");
    assertFails(member("paxos.transactions.enabled=true"), "a bean of type XADataSource");
    assertFails(
        member("paxos.transactions.enabled=true")
            .withClassLoader(new FilteredClassLoader("jakarta.transaction")),
        "needs jakarta.transaction-api");
  }

  private static void assertFails(ApplicationContextRunner runner, String text) {
    runner.run(context -> assertThat(context).getFailure().hasStackTraceContaining(text));
  }
}

package io.github.multipaxos.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import javax.transaction.xa.XAException;
import org.apache.activemq.broker.BrokerPlugin;
import org.apache.activemq.broker.BrokerPluginSupport;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.ConnectionContext;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.SessionInfo;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.h2.tools.Server;
import org.hibernate.engine.transaction.jta.platform.internal.NoJtaPlatform;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.HeuristicCompletionException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** {@code @Transactional} over JPA, JdbcTemplate and JMS, as Spring Boot configures them. */
@Tag("full")
class TransactionalIT {

  private static final List<Long> EVERYWHERE = List.of(1L, 1L, 1L);
  private static final List<Long> NOWHERE = List.of(0L, 0L, 0L);
  private static final AtomicInteger OPENED_SESSIONS = new AtomicInteger();
  private static final AtomicInteger CLOSED_SESSIONS = new AtomicInteger();

  @TempDir static Path directory;
  private static Server databases;
  private static BrokerService broker;
  private static List<String> shared;
  private static String clientPort;
  private static ConfigurableApplicationContext context;
  private static Shop shop;
  private static JdbcTemplate orders;
  private static JdbcTemplate stock;

  @EnableAutoConfiguration
  @Import({Resources.class, Shop.class})
  static class Application {}

  private static final class SessionCounter extends BrokerPluginSupport {
    @Override
    public void addSession(ConnectionContext connection, SessionInfo session) throws Exception {
      OPENED_SESSIONS.incrementAndGet();
      super.addSession(connection, session);
    }

    @Override
    public void removeSession(ConnectionContext connection, SessionInfo session) throws Exception {
      CLOSED_SESSIONS.incrementAndGet();
      super.removeSession(connection, session);
    }
  }

  @BeforeAll
  static void start() throws Exception {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    String port = String.valueOf(Loopback.freePort());
    databases =
        Server.createTcpServer("-tcpPort", port, "-ifNotExists", "-baseDir", directory.toString())
            .start();
    String brokerUrl = "tcp://127.0.0.1:" + Loopback.freePort();
    broker = new BrokerService();
    broker.setPersistent(false);
    broker.setUseJmx(false);
    broker.setUseShutdownHook(false);
    broker.setDataDirectoryFile(directory.toFile());
    broker.setPlugins(new BrokerPlugin[] {new SessionCounter()});
    broker.addConnector(brokerUrl);
    broker.start();
    clientPort = "127.0.0.1:" + Loopback.freePort();
    shared =
        List.of(
            "--databases=jdbc:h2:tcp://127.0.0.1:" + port,
            "--broker=" + brokerUrl,
            "--spring.transaction.default-timeout=5m",
            "--paxos.transactions.enabled=true",
            "--paxos.client.timeout=1m");
    context =
        new SpringApplicationBuilder(Application.class)
            .registerShutdownHook(false)
            .properties(
                "spring.jpa.hibernate.ddl-auto=create",
                "spring.jms.template.receive-timeout=1m",
                "paxos.id=1",
                "paxos.members=1=127.0.0.1:" + Loopback.freePort(),
                "paxos.data=" + directory.resolve("node").toUri().getPath(),
                "paxos.segment-bytes=1m",
                "paxos.max-reconnect=50ms",
                "paxos.client.ttl=1m",
                "paxos.serve.listen=" + clientPort)
            .run(shared.toArray(String[]::new));
    shop = context.getBean(Shop.class);
    orders = context.getBean(JdbcTemplate.class);
    stock = new JdbcTemplate(context.getBean("stock", DataSource.class));
    stock.execute("CREATE TABLE reserved(item VARCHAR)");
    shop.buy("first", () -> {}); // so that no test with a timeout waits for the cluster to form
  }

  @AfterEach
  void repair() {
    Resources.fault = point -> {};
  }

  @AfterAll
  static void stop() throws Exception {
    context.close();
    eventually().until(() -> broker.getBroker().getClients().length == 0);
    broker.stop();
    databases.stop();
  }

  private static ConditionFactory eventually() {
    return Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(20));
  }

  /** Returns how many rows or messages each of the three resources has of an item. */
  private static List<Long> traces(String item) throws Exception {
    return List.of(
        orders.queryForObject("SELECT count(*) FROM purchase WHERE item = ?", Long.class, item),
        stock.queryForObject("SELECT count(*) FROM reserved WHERE item = ?", Long.class, item),
        (long) broker.getDestination(new ActiveMQQueue(item)).browse().length);
  }

  private static void fail() {
    throw new IllegalArgumentException("out of stock");
  }

  private static void failAt(String point, int code) {
    Resources.fault =
        reached -> {
          if (reached.equals(point)) {
            Resources.fault = any -> {};
            XAException failure = new XAException(code);
            failure.initCause(new SQLException("on purpose", code > 100 ? "23505" : "08006"));
            throw failure;
          }
        };
  }

  @Test
  void commitsOrRollsBackEverywhere() throws Exception {
    shop.buy("apple", () -> {});
    assertThatThrownBy(() -> shop.buy("pear", TransactionalIT::fail)).hasMessage("out of stock");

    assertThat(traces("apple")).isEqualTo(EVERYWHERE);
    assertThat(traces("pear")).isEqualTo(NOWHERE);
    assertThat(context.getBean(JmsTemplate.class).receiveAndConvert("apple")).isEqualTo("bought");
  }

  @Test
  void keepsTheWorkOfRequiresNew() throws Exception {
    Runnable inner =
        () -> {
          shop.buyApart("inner");
          shop.reserve("outer");
          fail();
        };

    assertThatThrownBy(() -> shop.buy("outer", inner)).hasMessage("out of stock");

    assertThat(traces("inner")).isEqualTo(EVERYWHERE);
    assertThat(traces("outer")).isEqualTo(NOWHERE);
  }

  @Test
  void rollsBackAlthoughTheFailureOfAnInnerMethodIsCaught() throws Exception {
    Runnable caught = () -> assertThatThrownBy(() -> shop.buy("fig", TransactionalIT::fail));

    assertThatThrownBy(() -> shop.buy("date", caught))
        .isInstanceOf(UnexpectedRollbackException.class);

    assertThat(traces("date")).isEqualTo(NOWHERE);
  }

  @Test
  void rollsBackAfterTheTimeout() throws Exception {
    JmsTemplate jms = context.getBean(JmsTemplate.class);
    UserTransaction transaction = context.getBean(UserTransaction.class);
    jms.convertAndSend("letters", "hello");
    Runnable slow =
        () -> {
          jms.receive("letters");
          eventually().until(() -> transaction.getStatus() != Status.STATUS_ACTIVE);
        };

    assertThatThrownBy(() -> shop.buyQuickly("late", slow)).hasStackTraceContaining("time");

    assertThat(traces("late")).isEqualTo(NOWHERE);
    assertThat(jms.receiveAndConvert("letters")).isEqualTo("hello");
  }

  @Test
  void aMethodWithoutTimeoutInheritsNone() throws Exception {
    UserTransaction transaction = context.getBean(UserTransaction.class);
    TransactionTemplate usual = apart(TransactionTemplate.TIMEOUT_DEFAULT);
    TransactionTemplate quick = apart(1);
    Runnable letASecondPass =
        () ->
            quick.executeWithoutResult(
                last -> {
                  eventually().until(() -> transaction.getStatus() != Status.STATUS_ACTIVE);
                  last.setRollbackOnly();
                });

    quick.executeWithoutResult(
        outer -> {
          usual.executeWithoutResult(inner -> shop.buy("patient", letASecondPass));
          outer.setRollbackOnly();
        });

    assertThat(traces("patient")).isEqualTo(EVERYWHERE);
  }

  private static TransactionTemplate apart(int timeout) {
    var template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    template.setPropagationBehavior(TransactionTemplate.PROPAGATION_REQUIRES_NEW);
    template.setTimeout(timeout);
    return template;
  }

  @Test
  void refusesAPersistenceUnitThatWouldNeverBeFlushed() {
    DataSource source = context.getBean("stock", DataSource.class);
    var local = new LocalContainerEntityManagerFactoryBean();
    local.setDataSource(new DelegatingDataSource(source));
    local.getJpaPropertyMap().put("hibernate.transaction.jta.platform", NoJtaPlatform.INSTANCE);
    var withoutPlatform = new LocalContainerEntityManagerFactoryBean();
    withoutPlatform.setJtaDataSource(source);

    assertRefused(local);
    assertRefused(withoutPlatform);
  }

  private static void assertRefused(LocalContainerEntityManagerFactoryBean unit) {
    unit.getJpaPropertyMap().put("hibernate.dialect", "org.hibernate.dialect.H2Dialect");
    unit.setPackagesToScan(Purchase.class.getPackageName());
    unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    unit.afterPropertiesSet();
    var beans = (DefaultListableBeanFactory) context.getBeanFactory();
    var check = beans.getBean("paxosPersistenceUnitCheck", SmartInitializingSingleton.class);
    beans.registerSingleton("local", unit);
    beans.clearMetadataCache(); // Spring remembers the names of the factories from its start
    try {
      assertThatThrownBy(check::afterSingletonsInstantiated)
          .hasMessageContainingAll("'local'", "jta(true)");
    } finally {
      beans.destroySingleton("local");
      unit.destroy();
    }
  }

  @Test
  void reportsAFailedFlushAsItsConflict() throws Exception {
    assertThatThrownBy(() -> shop.buy("first", () -> {}))
        .isInstanceOf(DataIntegrityViolationException.class)
        .rootCause()
        .isInstanceOf(SQLException.class);

    assertThat(traces("first")).isEqualTo(EVERYWHERE);
  }

  @Test
  void reportsAVoteAgainstAsItsConflict() throws Exception {
    failAt("stock.prepare.before", XAException.XA_RBINTEGRITY);

    assertThatThrownBy(() -> shop.buy("refused", () -> {}))
        .isInstanceOf(DuplicateKeyException.class)
        .rootCause()
        .isInstanceOf(SQLException.class);

    assertThat(traces("refused")).isEqualTo(NOWHERE);
  }

  @Test
  void reportsAFailedResourceAsARollback() throws Exception {
    failAt("stock.prepare.before", XAException.XAER_RMFAIL);

    assertThatThrownBy(() -> shop.buy("failed", () -> {}))
        .isInstanceOf(UnexpectedRollbackException.class);

    assertThat(traces("failed")).isEqualTo(NOWHERE);
  }

  @Test
  void sendsAfterTheCommitAlthoughALateCallbackHasSent() throws Exception {
    JmsTemplate jms = context.getBean(JmsTemplate.class);
    TransactionSynchronization sender =
        new TransactionSynchronization() {
          @Override
          public void beforeCompletion() {
            jms.convertAndSend("news", "before");
          }

          @Override
          public void afterCommit() {
            jms.convertAndSend("news", "after");
          }
        };

    shop.buy("told", () -> TransactionSynchronizationManager.registerSynchronization(sender));

    assertThat(List.of(jms.receiveAndConvert("news"), jms.receiveAndConvert("news")))
        .containsExactlyInAnyOrder("before", "after");
  }

  @Test
  void refusesAManagerThatWouldLoseEntities() {
    var beans = (DefaultListableBeanFactory) context.getBeanFactory();
    var check = beans.getBean("paxosPersistenceUnitCheck", SmartInitializingSingleton.class);
    for (Object leftover :
        List.of(
            new DataSourceTransactionManager(context.getBean(DataSource.class)),
            new JpaTransactionManager(context.getBean(EntityManagerFactory.class)))) {
      beans.registerSingleton("leftover", leftover);
      try {
        assertThatThrownBy(check::afterSingletonsInstantiated)
            .hasMessageContainingAll("'leftover'", "remove that bean");
      } finally {
        beans.destroySingleton("leftover");
      }
    }
  }

  @Test
  void reportsALostAnswerAsUnknown() {
    failAt("stock.commit.after", XAException.XAER_RMFAIL);

    assertThatThrownBy(() -> shop.reserve("unknown"))
        .isInstanceOf(TransactionSystemException.class)
        .hasStackTraceContaining("is unknown");
  }

  @Test
  void reportsAHeuristicOutcome() {
    failAt("stock.commit.after", XAException.XA_HEURHAZ);

    assertThatThrownBy(() -> shop.buy("hazard", () -> {}))
        .isInstanceOf(HeuristicCompletionException.class);
  }

  @Test
  void deliversAMessageAgainWhoseTransactionHasRolledBack() {
    AtomicInteger commits = new AtomicInteger();
    Resources.fault = point -> commits.addAndGet(point.equals("stock.commit.after") ? 1 : 0);
    context.getBean(JmsTemplate.class).convertAndSend("wishes", "plum");

    eventually().until(() -> commits.get() > 0); // or it could take the fault of the next test
    eventually().untilAsserted(() -> assertThat(traces("plum")).isEqualTo(EVERYWHERE));
    eventually().untilAsserted(() -> assertThat(traces("wishes")).isEqualTo(NOWHERE));
    assertThat(shop.deliveries()).isEqualTo(2);
  }

  @Test
  void leavesNoSessionsOpen() {
    eventually().until(() -> OPENED_SESSIONS.get() > 15);

    // Two connections have one of their own each; the listener and the resolver may be at work.
    eventually().until(() -> OPENED_SESSIONS.get() - CLOSED_SESSIONS.get() <= 4);
  }

  @Test
  void finishesTheTransactionsOfAKilledCoordinator() throws Exception {
    try (Child coordinator =
        Jvm.small(128)
            .main(StuckCoordinator.class)
            .addAll(shared)
            .add("--paxos.servers=" + clientPort, "--paxos.client.ttl=3s")
            .start(directory.resolve("coordinator.log"))) {
      eventually()
          .untilAsserted(() -> assertThat(coordinator.output()).contains(StuckCoordinator.READY));
      assertThat(prepared()).allMatch(count -> count > 0);

      coordinator.kill();
    }

    eventually().untilAsserted(() -> assertThat(prepared()).isEqualTo(NOWHERE));
    assertThat(traces("decided")).isEqualTo(EVERYWHERE);
    assertThat(traces("undecided")).isEqualTo(NOWHERE);
  }

  private static List<Long> prepared() throws Exception {
    String query = "SELECT count(*) FROM information_schema.in_doubt";
    return List.of(
        orders.queryForObject(query, Long.class),
        stock.queryForObject(query, Long.class),
        (long) broker.getBroker().getPreparedTransactions(null).length);
  }
}

package io.github.multipaxos.parity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.parity.Cases.Case;
import io.github.multipaxos.testkit.process.PostgresProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.xa.PGXADataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs all {@link Cases} under Spring Boot's own manager with one database, and under ours with
 * two. Each must end alike, or be refused with the next step. {@code -Dcommit.database=h2} chooses
 * H2 where there is PostgreSQL.
 */
@Tag("full")
class ParityIT {

  private static final List<AutoCloseable> STARTED = new ArrayList<>();

  @TempDir static Path directory;
  private static PostgresProcess postgres;
  private static ConfigurableApplicationContext boots;
  private static ConfigurableApplicationContext ours;

  @EnableAutoConfiguration
  @EnableAsync
  @Import(Work.class)
  static class Application {}

  static class TwoDatabases {
    @Bean
    @Primary
    XADataSource orders() {
      return source("orders");
    }

    @Bean
    XADataSource stock() {
      return source("stock");
    }
  }

  /** How a case has ended: what it threw, what it saw on its way, and what is committed. */
  private record Outcome(Throwable failure, List<Object> seen, List<Object> rows) {
    Class<?> type() {
      return failure == null ? void.class : failure.getClass();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    Optional<Path> programs = PostgresProcess.programs();
    if (programs.isEmpty() || "h2".equals(System.getProperty("commit.database"))) {
      System.out.println("These tests run on H2, and leave out the cases that need PostgreSQL.");
    } else {
      startPostgres(programs.get());
    }
    for (String name : List.of("single", "orders", "stock")) {
      if (postgres != null) {
        direct("postgres").execute("CREATE DATABASE " + name);
        direct(name).execute("CREATE TABLE deferred (id INT UNIQUE INITIALLY DEFERRED)");
      } else {
        direct(name).execute("CREATE USER migrator PASSWORD 'secret' ADMIN");
      }
      direct(name).execute("CREATE TABLE reserved (id BIGINT PRIMARY KEY)");
    }
    boots =
        start(
            new SpringApplicationBuilder(Application.class)
                .properties(
                    "spring.datasource.url=" + url("single"), "spring.datasource.username=test"));
    ours =
        start(
            new SpringApplicationBuilder(Application.class, TwoDatabases.class)
                .properties(
                    "paxos.transactions.enabled=true",
                    "paxos.id=1",
                    "paxos.members=1=127.0.0.1:" + Loopback.freePort(),
                    "paxos.data=" + directory.resolve("node").toUri().getPath(),
                    "paxos.segment-bytes=1m",
                    "paxos.client.ttl=1m",
                    "paxos.client.timeout=1m"));
    ours.getBean(Invoices.class).count(); // so that no case with a timeout waits for the cluster
  }

  private static void startPostgres(Path programs) throws Exception {
    Site site = Site.in(directory);
    STARTED.add(site);
    postgres =
        PostgresProcess.startForTest(
            site, programs, "--deadlock_timeout=20ms", "--lock_timeout=30s");
    direct("postgres").execute("CREATE ROLE migrator LOGIN SUPERUSER");
  }

  private static ConfigurableApplicationContext start(SpringApplicationBuilder builder)
      throws Exception {
    Path script = directory.resolve("schema.sql");
    Files.writeString(script, "CREATE TABLE migration AS SELECT lower(CURRENT_USER) AS who");
    ConfigurableApplicationContext context =
        builder
            .registerShutdownHook(false)
            .properties(
                "spring.jpa.hibernate.ddl-auto=create",
                "spring.sql.init.mode=always",
                "spring.sql.init.schema-locations=" + script.toUri(),
                "spring.sql.init.username=migrator",
                "spring.sql.init.password=secret")
            .run();
    STARTED.add(context);
    return context;
  }

  @AfterAll
  static void stop() throws Exception {
    while (!STARTED.isEmpty()) {
      STARTED.remove(STARTED.size() - 1).close();
    }
  }

  private static String url(String database) {
    return postgres == null
        ? "jdbc:h2:mem:parity-" + database + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000"
        : postgres.url().replaceFirst("postgres$", database) + "?sslmode=disable";
  }

  private static JdbcTemplate direct(String database) {
    return new JdbcTemplate(new DriverManagerDataSource(url(database), "test", ""));
  }

  private static XADataSource source(String database) {
    if (postgres == null) {
      JdbcDataSource source = new JdbcDataSource();
      source.setURL(url(database));
      source.setUser("test");
      return source;
    }
    PGXADataSource source = new PGXADataSource();
    source.setUrl(url(database) + "&user=test");
    return source;
  }

  static Stream<Arguments> cases() {
    return Stream.of(Cases.class.getDeclaredMethods())
        .filter(it -> it.isAnnotationPresent(Case.class))
        .sorted(Comparator.comparing(Method::getName))
        .flatMap(
            it ->
                (it.getAnnotation(Case.class).isSlow() ? Stream.of(false) : Stream.of(false, true))
                    .map(isInView -> Arguments.of(Named.of(it.getName(), it), isInView)));
  }

  @ParameterizedTest(name = "{0}, open-in-view {1}")
  @MethodSource("cases")
  void endsAlikeOrIsRefused(Method method, boolean isInView) throws Exception {
    Case expected = method.getAnnotation(Case.class);
    assumeTrue(postgres != null || !expected.needsPostgres(), "needs PostgreSQL");

    Outcome usual = run(boots, method, isInView);
    Outcome actual = run(ours, method, isInView);

    assertThat(usual.type()).as("under Spring Boot's: %s", usual).isEqualTo(expected.value());
    if (expected.refused().isEmpty()) {
      assertThat(actual.type()).as("%s", actual).isEqualTo(usual.type());
      assertThat(actual.seen()).isEqualTo(usual.seen());
      assertThat(actual.rows()).isEqualTo(usual.rows());
    } else {
      assertThat(actual.failure()).hasStackTraceContaining(expected.refused());
      Cases untouched = reset(ours);
      assertThat(actual.rows()).isEqualTo(rows(untouched));
    }
  }

  private static Cases reset(ConfigurableApplicationContext context) {
    Invoice.onUpdate = () -> {};
    Cases cases = new Cases(context);
    cases.stock.execute("DELETE FROM reserved");
    cases.orders.execute(
        """
        DELETE FROM line; DELETE FROM invoice;
        DELETE FROM by_identity; DELETE FROM by_sequence; DELETE FROM by_table;
        INSERT INTO invoice (id, paid, version) VALUES (1, false, 0), (2, false, 0);
        INSERT INTO line (invoice, item) VALUES (1, 'tea'), (2, 'tea')
        """);
    return cases;
  }

  private static List<Object> rows(Cases cases) {
    return List.of(
        cases.stock.queryForList("SELECT id FROM reserved ORDER BY id"),
        cases.orders.queryForList("SELECT id, paid, version FROM invoice ORDER BY id"),
        cases.orders.queryForList("SELECT invoice, item FROM line ORDER BY invoice, item"),
        cases.orders.queryForList(
            "SELECT count(*) FROM by_identity UNION ALL SELECT count(*) FROM by_sequence"
                + " UNION ALL SELECT count(*) FROM by_table"));
  }

  private static Outcome run(
      ConfigurableApplicationContext context, Method method, boolean isInView) throws Exception {
    Cases cases = reset(context);
    EntityManagerFactory factory = context.getBean(EntityManagerFactory.class);
    Throwable failure = null;
    try (EntityManager ofRequest = factory.createEntityManager()) {
      if (isInView) { // as OpenEntityManagerInViewInterceptor does
        TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(ofRequest));
      }
      try {
        method.invoke(cases);
      } catch (InvocationTargetException e) {
        failure = e.getCause();
      }
      if (isInView) {
        TransactionSynchronizationManager.unbindResource(factory);
      }
    }
    assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    // Another thread cannot be in a transaction that the case has left open.
    return new Outcome(
        failure, cases.seen, CompletableFuture.supplyAsync(() -> rows(cases)).join());
  }

  @Test
  void leavesNoTransactionOnTheThread() throws Exception {
    Cases cases = reset(ours);

    cases.goesOnAfterATransactionExceptionBeforeTheCommit();

    assertThat(direct("stock").queryForList("SELECT id FROM reserved", Long.class))
        .containsExactly(2L);
  }

  /** Spring Boot derives the data sources of Flyway and Liquibase in the same way. */
  @Test
  void runsScriptsAsTheirOwnUser() {
    assertThat(Stream.of(boots, ours))
        .map(it -> new Cases(it).orders.queryForObject("SELECT who FROM migration", String.class))
        .containsExactly("migrator", "migrator");
  }

  /** Returns Spring's proxy, as a method does that declares a plain factory as its bean. */
  private static EntityManagerFactory factory(String database, boolean isJta) {
    return factory(ours.getBean(database, DataSource.class), isJta);
  }

  private static EntityManagerFactory factory(DataSource database, boolean isJta) {
    var bean = new LocalContainerEntityManagerFactoryBean();
    bean.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    bean.setPackagesToScan(Invoice.class.getPackageName());
    if (isJta) {
      String key = "hibernate.transaction.jta.platform";
      bean.setJtaDataSource(database);
      bean.getJpaPropertyMap()
          .put(key, ours.getBean(EntityManagerFactory.class).getProperties().get(key));
    } else {
      bean.setDataSource(database);
    }
    bean.afterPropertiesSet();
    return bean.getObject();
  }

  private static EntityManagerFactory unwrap(EntityManagerFactory proxy) {
    return ((EntityManagerFactoryInfo) proxy).getNativeEntityManagerFactory();
  }

  private static GenericApplicationContext child(Map<String, Object> beans) {
    GenericApplicationContext child = new GenericApplicationContext(ours);
    beans.forEach(child.getBeanFactory()::registerSingleton);
    child.refresh();
    return child;
  }

  private static TransactionTemplate atomic() {
    return new TransactionTemplate(ours.getBean(PlatformTransactionManager.class));
  }

  private static void inView(EntityManagerFactory factory, Consumer<EntityManager> request) {
    try (EntityManager manager = factory.createEntityManager()) {
      TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(manager));
      request.accept(manager);
    } finally {
      TransactionSynchronizationManager.unbindResourceIfPossible(factory);
    }
  }

  private static List<Long> paid() {
    return direct("orders").queryForList("SELECT id FROM invoice WHERE paid", Long.class);
  }

  @Test
  void servesAPlainFactoryOfSpringOrOfTheProvider() {
    try (EntityManagerFactory proxy = factory("orders", true)) {
      for (EntityManagerFactory factory : List.of(proxy, unwrap(proxy))) {
        reset(ours);
        GenericApplicationContext child = child(Map.of("plain", factory));
        try (child) {
          inView(
              factory,
              manager -> {
                Invoice invoice = manager.find(Invoice.class, 1L);
                atomic().executeWithoutResult(status -> invoice.paid = true);
              });
        }

        assertThat(paid()).containsExactly(1L);
      }
    }
  }

  @Test
  void admitsALocalUnitOnlyWithItsManagerAndLosesNoneOfItsEntities() {
    reset(ours);
    try (EntityManagerFactory factory = factory("orders", false)) {
      for (EntityManagerFactory each : List.of(factory, unwrap(factory))) {
        assertThatThrownBy(() -> child(Map.of("local", each)))
            .hasMessageContaining("'local' takes no part in transactions");
      }
      var own = new JpaTransactionManager(factory);
      EntityManager shared = SharedEntityManagerCreator.createSharedEntityManager(factory);
      GenericApplicationContext child = child(Map.of("local", factory, "own", own));
      try (child) {
        new TransactionTemplate(own)
            .executeWithoutResult(
                status -> {
                  shared.find(Invoice.class, 1L).paid = true;
                  atomic().executeWithoutResult(inner -> {});
                });
        assertThatThrownBy(
                () -> atomic().executeWithoutResult(status -> shared.persist(new Invoice(3))))
            .hasMessageContaining("'transactionManager' cannot save");
      }

      assertThat(paid()).containsExactly(1L);
    }
  }

  @Test
  void warnsOnceOfUnsavedEntitiesOfAUnitWithoutXa() {
    reset(ours);
    try (EntityManagerFactory factory = factory(direct("orders").getDataSource(), false)) {
      var own = new JpaTransactionManager(factory);
      EntityManager shared = SharedEntityManagerCreator.createSharedEntityManager(factory);
      Runnable pay = () -> shared.find(Invoice.class, 1L).paid = true;
      Runnable payAndSave =
          () -> {
            Invoice invoice = shared.find(Invoice.class, 1L);
            invoice.paid = true;
            new TransactionTemplate(own).executeWithoutResult(status -> shared.merge(invoice));
          };
      String warning = "'transactionManager' does not save";
      GenericApplicationContext child = child(Map.of("local", factory, "own", own));
      try (child) {
        assertThat(
                logOf(
                    () ->
                        new TransactionTemplate(own).execute(it -> shared.find(Invoice.class, 1L))))
            .doesNotContain(warning);
        assertThat(logOf(pay)).contains(warning);
        assertThat(paid()).isEmpty();
        assertThat(logOf(payAndSave)).doesNotContain(warning);
      }

      assertThat(paid()).containsExactly(1L);
    }
  }

  /** Runs a transaction of our manager, and returns what was logged meanwhile. */
  private static String logOf(Runnable work) {
    PrintStream before = System.err;
    var log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      atomic().executeWithoutResult(status -> work.run());
      AsyncLogger.flush(Duration.ofMinutes(1));
    } finally {
      System.setErr(before);
    }
    return log.toString(UTF_8);
  }

  @Test
  void admitsALocalManagerOfADatabaseWithoutEntitiesAndLosesNone() {
    Cases cases = reset(ours);
    var ofOrders = new DataSourceTransactionManager(ours.getBean("orders", DataSource.class));
    assertThatThrownBy(() -> child(Map.of("left", ofOrders)))
        .hasMessageContainingAll("'left'", "would lose changes");
    var ofStock = new DataSourceTransactionManager(ours.getBean("stock", DataSource.class));
    EntityManagerFactory factory = ours.getBean(EntityManagerFactory.class);
    EntityManager shared = SharedEntityManagerCreator.createSharedEntityManager(factory);
    Consumer<Boolean> reserve =
        pays ->
            new TransactionTemplate(ofStock)
                .executeWithoutResult(
                    status -> {
                      cases.stock.update("INSERT INTO reserved VALUES (?)", pays ? 2 : 1);
                      shared.find(Invoice.class, 1L).paid = pays;
                    });

    GenericApplicationContext child = child(Map.of("local", ofStock));
    try (child) {
      reserve.accept(false);
      assertThatThrownBy(() -> reserve.accept(true)).hasMessageContaining("'local' cannot save");
      assertThatThrownBy(() -> inView(factory, any -> reserve.accept(true)))
          .hasMessageContaining("'local' cannot save");
    }

    assertThat(direct("stock").queryForList("SELECT id FROM reserved", Long.class))
        .containsExactly(1L);
  }

  @Test
  void goesOnWithTheOuterTransactionIfAnEntityManagerCannotJoinTheInner() {
    Cases cases = reset(ours);
    EntityManagerFactory factory = ours.getBean(EntityManagerFactory.class);
    EntityManager closed = factory.createEntityManager();
    closed.close();
    TransactionTemplate inner = atomic();
    inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);

    atomic()
        .executeWithoutResult(
            status -> {
              Object own = TransactionSynchronizationManager.unbindResource(factory);
              TransactionSynchronizationManager.bindResource(
                  factory, new EntityManagerHolder(closed));
              assertThatThrownBy(() -> inner.executeWithoutResult(any -> {}))
                  .hasMessageContaining("could not join");
              TransactionSynchronizationManager.unbindResource(factory);
              TransactionSynchronizationManager.bindResource(factory, own);
              cases.stock.update("INSERT INTO reserved VALUES (1)");
            });

    assertThat(direct("stock").queryForList("SELECT id FROM reserved", Long.class))
        .containsExactly(1L);
  }
}

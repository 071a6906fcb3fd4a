package io.github.multipaxos.parity;

import static org.springframework.transaction.event.TransactionPhase.AFTER_COMMIT;
import static org.springframework.transaction.event.TransactionPhase.AFTER_ROLLBACK;
import static org.springframework.transaction.event.TransactionPhase.BEFORE_COMMIT;

import io.github.multipaxos.parity.Work.Step;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TransactionRequiredException;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.hibernate.Session;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.IsolationLevelDataSourceAdapter;
import org.springframework.orm.ObjectOptimisticLockingFailureException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Ordinary code of an application, which {@link ParityIT} runs. Each case finds the unpaid invoices
 * 1 and 2 with one line each, and empty tables otherwise.
 */
final class Cases {

  @Retention(RetentionPolicy.RUNTIME)
  @interface Case {
    /** What it throws under Spring Boot's manager, so that it cannot fail alike by mistake. */
    Class<?> value() default void.class;

    /** If not empty, ours throws an exception with this text instead, and commits nothing. */
    String refused() default "";

    boolean needsPostgres() default false;

    /** It waits, and so runs only without open-in-view. */
    boolean isSlow() default false;
  }

  static final class Declined extends RuntimeException {}

  final List<Object> seen = new CopyOnWriteArrayList<>();
  final JdbcTemplate orders;
  final JdbcTemplate stock;
  private final ApplicationContext context;
  private final Work work;
  private final Invoices invoices;
  private final EntityManager entities;
  private final TransactionTemplate template;

  /** Under Spring Boot's manager, the stock is in the one database. */
  Cases(ApplicationContext context) {
    this.context = context;
    work = context.getBean(Work.class);
    invoices = context.getBean(Invoices.class);
    entities = work.entities();
    template = context.getBean(TransactionTemplate.class);
    orders = context.getBean(JdbcTemplate.class);
    stock =
        context.containsBean("stock")
            ? new JdbcTemplate(context.getBean("stock", DataSource.class))
            : orders;
  }

  private Invoice load(long id) {
    return invoices.findById(id).orElseThrow();
  }

  private void reserve(long id) {
    stock.update("INSERT INTO reserved VALUES (?)", id);
  }

  private int reserved() {
    return stock.queryForObject("SELECT count(*) FROM reserved", Integer.class);
  }

  /** Changes both databases. */
  private void pay(long id) {
    load(id).paid = true;
    reserve(id);
  }

  private void payAndDecline(long id) {
    pay(id);
    throw new Declined();
  }

  private void attempt(Step step) {
    try {
      step.run();
      seen.add("returned");
    } catch (Exception e) {
      seen.add(e.getClass());
    }
  }

  private void in(TransactionPhase phase, Step step) {
    context.publishEvent(new Work.In(phase, phase == BEFORE_COMMIT ? step : () -> attempt(step)));
  }

  private static void afterCommit(Step step) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            Work.unchecked(step);
          }
        });
  }

  private void watchPhases() {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean isReadOnly) {
            seen.add("beforeCommit " + isReadOnly);
          }

          @Override
          public void beforeCompletion() {
            seen.add("beforeCompletion");
          }

          @Override
          public void afterCommit() {
            seen.add("afterCommit");
          }

          @Override
          public void afterCompletion(int status) {
            seen.add("afterCompletion " + status);
          }
        });
    for (TransactionPhase phase : TransactionPhase.values()) {
      context.publishEvent(new Work.In(phase, () -> seen.add(phase)));
    }
  }

  // Commit and rollback

  @Case
  void commits() throws Exception {
    work.required(
        () -> {
          watchPhases();
          pay(1);
          entities.persist(new Invoice(3));
          invoices.deleteById(2L);
        });
  }

  @Case(Declined.class)
  void rollsBack() throws Exception {
    work.required(
        () -> {
          watchPhases();
          invoices.saveAndFlush(new Invoice(3));
          payAndDecline(1);
        });
  }

  @Case
  void doesNothing() throws Exception {
    work.required(this::watchPhases);
  }

  @Case(IOException.class)
  void commitsDespiteACheckedException() throws Exception {
    work.required(
        () -> {
          pay(1);
          throw new IOException();
        });
  }

  @Case
  void followsItsOwnRules() {
    attempt(
        () ->
            work.withOwnRules(
                () -> {
                  pay(1);
                  throw new IOException();
                }));
    attempt(
        () ->
            work.withOwnRules(
                () -> {
                  pay(2);
                  throw new ArithmeticException();
                }));
  }

  @Case(Declined.class)
  void usesJakartasAnnotation() throws Exception {
    work.ofJakarta(() -> pay(1));
    work.ofJakarta(() -> payAndDecline(2));
  }

  @Case
  void usesATemplate() {
    template.executeWithoutResult(
        status -> {
          pay(1);
          status.flush();
          seen.add(orders.queryForList("SELECT id FROM invoice WHERE paid"));
        });
    template.executeWithoutResult(
        status -> {
          watchPhases();
          pay(2);
          status.setRollbackOnly();
        });
  }

  @Case(UnexpectedRollbackException.class)
  void catchesTheFailureOfAnInnerMethod() throws Exception {
    work.required(
        () -> {
          watchPhases();
          attempt(() -> work.required(() -> payAndDecline(1)));
          pay(2);
        });
  }

  @Case(UnexpectedRollbackException.class)
  void firstUsesJpaAfterAMarkForRollback() throws Exception {
    work.required(
        () -> {
          template.executeWithoutResult(status -> status.setRollbackOnly());
          invoices.saveAndFlush(new Invoice(3));
          seen.add(invoices.count());
        });
  }

  @Case(UnexpectedRollbackException.class)
  void catchesAFailedFlush() throws Exception {
    work.required(
        () -> {
          watchPhases();
          reserve(1);
          attempt(() -> invoices.saveAndFlush(new Invoice(1)));
        });
  }

  /** Spring Boot's manager returns, although PostgreSQL has rolled everything back. */
  @Case(refused = "transaction is aborted", needsPostgres = true)
  void catchesAFailedStatement() throws Exception {
    work.required(
        () -> {
          reserve(1);
          attempt(() -> reserve(1));
        });
  }

  // Propagation

  @Case(Declined.class)
  void keepsTheWorkOfRequiresNew() throws Exception {
    work.required(
        () -> {
          pay(1);
          work.requiresNew(
              () -> {
                seen.add(load(1).paid);
                pay(2);
              });
          throw new Declined();
        });
  }

  @Case
  void outlivesAFailedRequiresNew() throws Exception {
    work.required(
        () -> {
          Invoice first = load(1);
          attempt(() -> work.requiresNew(() -> payAndDecline(2)));
          first.paid = true;
          reserve(1);
        });
  }

  @Case
  void firstUsesJpaInRequiresNew() throws Exception {
    work.required(
        () -> {
          work.requiresNew(() -> seen.add(load(1).paid));
          pay(1);
          attempt(() -> work.requiresNew(() -> payAndDecline(2)));
        });
  }

  @Case
  void changesAnOuterEntityInAFailedRequiresNew() throws Exception {
    work.required(
        () -> {
          Invoice outer = load(1);
          attempt(
              () ->
                  work.requiresNew(
                      () -> {
                        outer.paid = true;
                        payAndDecline(2);
                      }));
        });
  }

  @Case
  void loadsLazilyInAnInnerMethod() throws Exception {
    work.required(
        () -> {
          orders.update("INSERT INTO line (invoice, item) VALUES (1, 'jam'), (2, 'jam')");
          Invoice first = load(1);
          Invoice second = load(2);
          work.requiresNew(() -> seen.add(first.lines.size()));
          work.notSupported(() -> seen.add(second.lines.size()));
          pay(1);
        });
  }

  @Case
  void loadsLazilyTwiceInNotSupported() throws Exception {
    work.required(
        () -> {
          orders.update("INSERT INTO line (invoice, item) VALUES (1, 'jam'), (2, 'jam')");
          List<Invoice> all = invoices.findAll();
          work.notSupported(() -> all.forEach(it -> seen.add(it.lines.size())));
          pay(1);
        });
  }

  @Case(Declined.class)
  void keepsTheWorkOfNotSupported() throws Exception {
    work.required(
        () -> {
          pay(1);
          work.notSupported(
              () -> {
                seen.add(reserved());
                pay(2);
                invoices.save(new Invoice(3));
              });
          throw new Declined();
        });
  }

  @Case(Declined.class)
  void supportsWithoutATransaction() throws Exception {
    work.supports(
        () -> {
          watchPhases();
          pay(1);
          work.required(() -> pay(2));
          reserve(3);
          throw new Declined();
        });
  }

  @Case(Declined.class)
  void supportsWithinATransaction() throws Exception {
    work.required(
        () -> {
          work.supports(() -> pay(1));
          work.mandatory(() -> payAndDecline(2));
        });
  }

  @Case(IllegalTransactionStateException.class)
  void mandatoryWithoutATransaction() throws Exception {
    work.mandatory(() -> pay(1));
  }

  @Case(IllegalTransactionStateException.class)
  void neverWithinATransaction() throws Exception {
    work.required(
        () -> {
          pay(1);
          work.never(() -> pay(2));
        });
  }

  @Case(value = NestedTransactionNotSupportedException.class, refused = "REQUIRES_NEW")
  void nests() throws Exception {
    work.required(
        () -> {
          pay(1);
          work.nested(() -> pay(2));
        });
  }

  @Case
  void outlivesARefusedNesting() throws Exception {
    work.nested(
        () -> {
          pay(1);
          attempt(() -> work.nested(() -> pay(2)));
        });
  }

  @Case(Declined.class)
  void callsAnAsyncMethod() throws Exception {
    work.required(
        () -> {
          pay(1);
          work.async(
                  () -> {
                    seen.add(reserved());
                    pay(2);
                  })
              .join();
          throw new Declined();
        });
  }

  // Entities from before the transaction, and after it

  @Case
  void changesAnEntityThatWasLoadedBefore() throws Exception {
    Invoice invoice = load(1);
    work.required(
        () -> {
          invoice.paid = true;
          reserve(1);
        });
  }

  @Case
  void rollsBackAnEntityThatWasLoadedBefore() {
    Invoice invoice = load(1);
    attempt(
        () ->
            work.required(
                () -> {
                  invoice.paid = true;
                  reserve(1);
                  throw new Declined();
                }));
    invoices.save(new Invoice(3));
  }

  @Case
  void changesAnEntityBetweenTransactions() throws Exception {
    load(1).paid = true;
    work.readOnly(() -> seen.add(invoices.count()));
    seen.add(orders.queryForList("SELECT id FROM invoice WHERE paid"));
    work.required(() -> reserve(1));
  }

  @Case(Declined.class)
  void keepsAnEarlierEntityFromRequiresNew() throws Exception {
    Invoice invoice = load(1);
    work.required(
        () -> {
          invoice.paid = true;
          work.requiresNew(() -> pay(2));
          throw new Declined();
        });
  }

  @Case
  void loadsLazilyAroundTransactions() throws Exception {
    Invoice first = load(1);
    Invoice second = load(2);
    attempt(() -> seen.add(first.lines.size()));
    work.required(
        () -> {
          first.paid = true;
          seen.add(invoices.save(first).lines.size());
          reserve(1);
        });
    attempt(() -> seen.add(second.lines.size()));
  }

  @Case
  void loadsLazilyAfterARollback() {
    Invoice invoice = load(1);
    attempt(
        () ->
            work.required(
                () -> {
                  reserve(1);
                  throw new Declined();
                }));
    attempt(() -> seen.add(invoice.lines.size()));
  }

  @Case
  void usesRepositoriesWithoutATransaction() {
    Invoice invoice = load(1);
    invoice.paid = true;
    seen.add(invoices.save(invoice).version);
    invoices.saveAll(List.of(new Invoice(3), new Invoice(4)));
    invoices.deleteById(2L);
    attempt(invoices::payAll);
    attempt(() -> invoices.findByPaid(true).close());
  }

  @Case(TransactionRequiredException.class)
  void persistsWithoutATransaction() {
    entities.persist(new Invoice(3));
  }

  // Callbacks and listeners

  @Case
  void worksBeforeTheCommit() throws Exception {
    work.required(() -> in(BEFORE_COMMIT, () -> pay(1)));
  }

  @Case(Declined.class)
  void failsBeforeTheCommit() throws Exception {
    work.required(
        () -> {
          watchPhases();
          pay(1);
          in(BEFORE_COMMIT, () -> payAndDecline(2));
        });
  }

  /** Is no case, because Spring Boot's manager leaves the rows locked. */
  void goesOnAfterATransactionExceptionBeforeTheCommit() throws Exception {
    for (RuntimeException failure :
        List.of(
            new CannotCreateTransactionException("of an inner method"),
            new UnexpectedRollbackException("of an inner method"))) {
      attempt(
          () ->
              work.required(
                  () -> {
                    reserve(1);
                    in(
                        BEFORE_COMMIT,
                        () -> {
                          throw failure;
                        });
                  }));
    }
    work.required(() -> pay(2));
  }

  @Case(Declined.class)
  void failsAfterTheCommit() throws Exception {
    work.required(
        () -> {
          watchPhases();
          pay(1);
          afterCommit(
              () -> {
                throw new Declined();
              });
        });
  }

  @Case
  void loadsLazilyAfterTheCommit() throws Exception {
    work.required(
        () -> {
          Invoice first = load(1);
          Invoice second = load(2);
          afterCommit(() -> seen.add(first.lines.size()));
          in(AFTER_COMMIT, () -> seen.add(second.lines.size()));
        });
  }

  @Case
  void readsAfterTheEnd() throws Exception {
    Step read = () -> seen.add(List.of(reserved(), load(1).paid));
    work.required(
        () -> {
          pay(1);
          afterCommit(read);
          in(AFTER_COMMIT, read);
          context.publishEvent(new Work.Early(read));
        });
    attempt(
        () ->
            work.required(
                () -> {
                  in(AFTER_ROLLBACK, read);
                  payAndDecline(2);
                }));
  }

  @Case
  void beginsTransactionsAfterTheCommit() throws Exception {
    work.required(
        () -> {
          Invoice outer = load(1);
          afterCommit(() -> work.requiresNew(() -> invoices.save(new Invoice(3))));
          in(
              AFTER_COMMIT,
              () ->
                  work.requiresNew(
                      () -> {
                        throw new Declined();
                      }));
          in(
              AFTER_COMMIT,
              () ->
                  work.requiresNew(
                      () -> {
                        outer.paid = true;
                        pay(2);
                      }));
          in(AFTER_COMMIT, () -> seen.add(outer.lines.size()));
        });
  }

  @Case(Declined.class)
  void beginsATransactionAfterTheRollback() throws Exception {
    work.required(
        () -> {
          in(AFTER_ROLLBACK, () -> work.requiresNew(() -> pay(2)));
          payAndDecline(1);
        });
  }

  @Case
  void usesJdbcInAnEntityListenerAndAfterTheCommit() throws Exception {
    Invoice.onUpdate = () -> reserve(9);
    work.required(
        () -> {
          load(1).paid = true;
          afterCommit(() -> seen.add(reserved()));
          afterCommit(() -> work.requiresNew(() -> reserve(2)));
        });
  }

  @Case(DataIntegrityViolationException.class)
  void usesJdbcInAnEntityListenerAndAfterAFailedFlush() throws Exception {
    Invoice.onUpdate = () -> reserve(9);
    work.required(
        () -> {
          load(2).paid = true;
          entities.persist(new Invoice(1));
          context.publishEvent(new Work.Early(() -> attempt(() -> seen.add(reserved()))));
        });
  }

  @Case
  void usesJpaInAnEntityListener() throws Exception {
    work.required(
        () -> {
          Invoice invoice = load(1);
          Invoice.onUpdate = () -> seen.add(entities.contains(invoice));
          pay(1);
          afterCommit(() -> seen.add(load(2).paid));
        });
  }

  @Case
  void beginsATransactionInAnEntityListener() throws Exception {
    Invoice.onUpdate =
        () ->
            Work.unchecked(
                () ->
                    work.requiresNew(
                        () -> {
                          invoices.save(new Invoice(3));
                          reserve(3);
                        }));
    work.required(() -> pay(1));
  }

  /** So does a failed bean validation. */
  @Case(TransactionSystemException.class)
  void failsInAnEntityListener() throws Exception {
    Invoice.onUpdate =
        () -> {
          throw new Declined();
        };
    work.required(
        () -> {
          watchPhases();
          pay(1);
        });
  }

  @Case(InvalidDataAccessApiUsageException.class)
  void findsAnIllegalStateInAnEntityListener() throws Exception {
    Invoice.onUpdate =
        () -> {
          throw new IllegalStateException();
        };
    work.required(() -> pay(1));
  }

  @Case
  void leavesAConnectionUnreleased() throws Exception {
    work.required(
        () -> {
          DataSourceUtils.getConnection(stock.getDataSource());
          pay(1);
          afterCommit(() -> seen.add(reserved()));
        });
  }

  // Forms of access

  @Case(Declined.class)
  void mixesJdbcWithJpa() throws Exception {
    work.required(
        () -> {
          orders.update("UPDATE invoice SET paid = true WHERE id = 1");
          seen.add(load(1).paid);
          invoices.saveAndFlush(new Invoice(3));
          seen.add(orders.queryForObject("SELECT count(*) FROM invoice", Integer.class));
          throw new Declined();
        });
  }

  @Case
  void generatesIds() throws Exception {
    Step persist =
        () -> {
          var first = new Invoice.ByIdentity();
          var second = new Invoice.BySequence();
          var third = new Invoice.ByTable();
          Stream.of(first, second, third).forEach(entities::persist);
          Stream.of(first.id, second.id, third.id).forEach(id -> seen.add(id != null));
        };
    work.required(
        () -> {
          reserve(1);
          persist.run();
        });
    attempt(
        () ->
            work.required(
                () -> {
                  persist.run();
                  payAndDecline(2);
                }));
  }

  @Case
  void changesInBulk() throws Exception {
    work.required(
        () -> {
          seen.add(invoices.payAll());
          stock.batchUpdate(
              "INSERT INTO reserved VALUES (?)", List.of(new Object[] {1}, new Object[] {2}));
        });
  }

  @Case
  void streams() throws Exception {
    work.required(
        () -> {
          try (Stream<Invoice> unpaid = invoices.findByPaid(false)) {
            unpaid.forEach(
                it ->
                    Work.unchecked(
                        () -> {
                          seen.add(it.lines.size());
                          it.paid = true;
                          work.requiresNew(() -> reserve(it.id));
                        }));
          }
          try (Stream<Long> ids =
              stock.queryForStream("SELECT id FROM reserved", (row, n) -> row.getLong(1))) {
            ids.toList().forEach(id -> reserve(id + 10));
          }
        });
  }

  @Case
  void storesALargeObject() throws Exception {
    work.required(
        () -> {
          load(1).letter = "x".repeat(100_000);
          reserve(1);
        });
    work.readOnly(
        () -> {
          entities.clear();
          seen.add(load(1).letter.length());
        });
  }

  @Case
  void worksOnTheConnectionOfTheSession() throws Exception {
    work.required(
        () -> {
          reserve(1);
          entities
              .unwrap(Session.class)
              .doWork(it -> it.createStatement().execute("DELETE FROM line"));
        });
  }

  @Case(refused = "get another")
  void keepsTheConnectionOfTheSession() throws Exception {
    work.required(
        () -> {
          Connection kept = entities.unwrap(Session.class).doReturningWork(it -> it);
          kept.createStatement().execute("DELETE FROM line");
        });
  }

  // Read-only, isolation and timeouts

  @Case
  void changesAnEntityInAReadOnlyMethod() throws Exception {
    work.readOnly(
        () -> {
          watchPhases();
          load(1).paid = true;
          seen.add(reserved());
        });
  }

  @Case(needsPostgres = true)
  void flushesInAReadOnlyMethod() {
    attempt(
        () ->
            work.readOnly(
                () -> {
                  load(1).paid = true;
                  invoices.flush();
                }));
  }

  @Case(value = UncategorizedSQLException.class, needsPostgres = true)
  void writesInAReadOnlyMethod() throws Exception {
    work.readOnly(() -> reserve(1));
  }

  @Case
  void writesApartFromAReadOnlyMethod() throws Exception {
    work.readOnly(
        () -> {
          seen.add(reserved());
          work.requiresNew(() -> pay(1));
        });
    work.required(() -> work.readOnly(() -> pay(2)));
    reserve(3);
  }

  private void noteIsolation() {
    for (JdbcTemplate it : List.of(orders, stock)) {
      seen.add(it.execute((ConnectionCallback<Integer>) Connection::getTransactionIsolation));
    }
  }

  @Case
  void hasItsIsolationAndLeavesNoneBehind() throws Exception {
    work.serializable(
        () -> {
          noteIsolation();
          work.requiresNew(this::noteIsolation);
          work.repeatableRead(this::noteIsolation);
          pay(1);
        });
    noteIsolation();
    work.repeatableRead(this::noteIsolation);
    work.required(this::noteIsolation);
  }

  @Case
  void repeatsARead() throws Exception {
    work.serializable(
        () -> {
          seen.add(reserved());
          work.async(() -> reserve(1)).join();
          seen.add(reserved());
        });
  }

  @Case
  void usesSpringsAdapterForIsolation() throws Exception {
    var adapter = new IsolationLevelDataSourceAdapter();
    adapter.setTargetDataSource(stock.getDataSource());
    JdbcTemplate adapted = new JdbcTemplate(adapter);
    ConnectionCallback<Integer> level = Connection::getTransactionIsolation;
    work.serializable(
        () -> {
          reserved();
          seen.add(adapted.execute(level));
        });
    work.readOnly(
        () -> {
          reserved();
          seen.add(adapted.execute(level));
        });
  }

  @Case(value = TransactionTimedOutException.class, refused = "raise it", isSlow = true)
  void worksAfterItsTimeout() throws Exception {
    work.withinASecond(
        () -> {
          load(1).paid = true;
          Thread.sleep(1100);
          reserve(1);
        });
  }

  // Conflicts

  @Case(ObjectOptimisticLockingFailureException.class)
  void findsAStaleVersionAtTheCommit() throws Exception {
    work.required(
        () -> {
          watchPhases();
          pay(1);
          work.async(() -> load(1).lines.add("jam")).join();
        });
  }

  @Case(ObjectOptimisticLockingFailureException.class)
  void savesAStaleEntity() {
    Invoice stale = load(1);
    work.async(() -> load(1).lines.add("jam")).join();
    stale.paid = true;
    invoices.save(stale);
  }

  @Case(ObjectOptimisticLockingFailureException.class)
  void losesAnOptimisticLock() throws Exception {
    work.required(
        () -> {
          entities.lock(load(1), LockModeType.OPTIMISTIC);
          reserve(1);
          work.async(() -> load(1).paid = true).join();
        });
  }

  @Case(DataIntegrityViolationException.class)
  void findsADuplicateAtTheCommit() throws Exception {
    work.required(
        () -> {
          watchPhases();
          reserve(1);
          invoices.save(new Invoice(1));
        });
  }

  @Case(DataIntegrityViolationException.class)
  void savesADuplicate() {
    invoices.save(new Invoice(1));
  }

  @Case(DuplicateKeyException.class)
  void insertsADuplicate() throws Exception {
    work.required(
        () -> {
          pay(1);
          reserve(1);
        });
  }

  @Case(value = DuplicateKeyException.class, needsPostgres = true)
  void violatesADeferredConstraint() throws Exception {
    work.required(
        () -> {
          watchPhases();
          pay(1);
          stock.update("INSERT INTO deferred VALUES (1), (1)");
        });
  }

  @Case(value = DuplicateKeyException.class, needsPostgres = true)
  void violatesADeferredConstraintInOneDatabase() throws Exception {
    work.required(() -> stock.update("INSERT INTO deferred VALUES (1), (1)"));
  }

  private void skew(Step more) throws Exception {
    work.serializable(
        () -> {
          reserve(10 + reserved());
          more.run();
          CompletableFuture.runAsync(
                  () -> Work.unchecked(() -> work.serializable(() -> reserve(20 + reserved()))))
              .join();
        });
  }

  @Case(value = CannotAcquireLockException.class, needsPostgres = true)
  void cannotBeSerializedAtTheCommit() throws Exception {
    skew(() -> load(1).paid = true);
  }

  @Case(value = CannotAcquireLockException.class, needsPostgres = true)
  void cannotBeSerializedInOneDatabase() throws Exception {
    skew(() -> {});
  }

  @Case(value = CannotAcquireLockException.class, needsPostgres = true)
  void cannotBeSerializedInTheLastFlush() throws Exception {
    work.repeatableRead(
        () -> {
          pay(1);
          work.async(() -> load(1).lines.add("jam")).join();
        });
  }

  @Case(value = CannotAcquireLockException.class, needsPostgres = true)
  void cannotBeSerializedInAStatement() throws Exception {
    work.repeatableRead(
        () -> {
          pay(2);
          work.async(() -> load(1).paid = true).join();
          orders.update("UPDATE invoice SET paid = false");
        });
  }

  @Case
  void holdsAPessimisticLock() throws Exception {
    Step probe = () -> orders.queryForList("SELECT id FROM invoice WHERE id = 1 FOR UPDATE NOWAIT");
    work.required(
        () -> {
          invoices.findLockedById(1).paid = true;
          reserve(1);
          attempt(() -> work.requiresNew(probe));
        });
    work.required(probe);
  }

  /**
   * The other transaction waits first and never looks for a deadlock, so this one is the victim.
   */
  private void deadlock(Step onSecond) throws Exception {
    CompletableFuture<?>[] other = new CompletableFuture<?>[1];
    try {
      work.required(
          () -> {
            reserve(1);
            invoices.findLockedById(1);
            other[0] =
                work.async(
                    () -> {
                      orders.execute("SET LOCAL deadlock_timeout = '1h'");
                      invoices.findLockedById(2);
                      invoices.findLockedById(1);
                      reserve(2);
                    });
            Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(5))
                .until(
                    () ->
                        !orders
                            .queryForList("SELECT pid FROM pg_locks WHERE NOT granted")
                            .isEmpty());
            onSecond.run();
          });
    } finally {
      other[0].join();
    }
  }

  @Case(value = CannotAcquireLockException.class, needsPostgres = true)
  void deadlocksInTheLastFlush() throws Exception {
    deadlock(() -> load(2).paid = true);
  }

  @Case(value = PessimisticLockingFailureException.class, needsPostgres = true)
  void deadlocksInAStatement() throws Exception {
    deadlock(() -> orders.update("UPDATE invoice SET paid = true WHERE id = 2"));
  }
}

package io.github.multipaxos.parity;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;

/** Runs what it is given under each of Spring's annotations. */
class Work {

  interface Step {
    void run() throws Exception;
  }

  /** An event, whose step runs in one phase. */
  record In(TransactionPhase phase, Step step) {}

  /** An event for a listener that precedes Spring's own cleaning up. */
  record Early(Step step) {}

  @PersistenceContext private EntityManager entities;

  static void unchecked(Step step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  public EntityManager entities() {
    return entities;
  }

  @Transactional
  public void required(Step step) throws Exception {
    step.run();
  }

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public void requiresNew(Step step) throws Exception {
    step.run();
  }

  @Transactional(propagation = Propagation.NESTED)
  public void nested(Step step) throws Exception {
    step.run();
  }

  @Transactional(propagation = Propagation.NOT_SUPPORTED)
  public void notSupported(Step step) throws Exception {
    step.run();
  }

  @Transactional(propagation = Propagation.SUPPORTS)
  public void supports(Step step) throws Exception {
    step.run();
  }

  @Transactional(propagation = Propagation.MANDATORY)
  public void mandatory(Step step) throws Exception {
    step.run();
  }

  @Transactional(propagation = Propagation.NEVER)
  public void never(Step step) throws Exception {
    step.run();
  }

  @Transactional(readOnly = true)
  public void readOnly(Step step) throws Exception {
    step.run();
  }

  @Transactional(isolation = Isolation.SERIALIZABLE)
  public void serializable(Step step) throws Exception {
    step.run();
  }

  @Transactional(isolation = Isolation.REPEATABLE_READ)
  public void repeatableRead(Step step) throws Exception {
    step.run();
  }

  @Transactional(timeout = 1)
  public void withinASecond(Step step) throws Exception {
    step.run();
  }

  @Transactional(rollbackFor = IOException.class, noRollbackFor = ArithmeticException.class)
  public void withOwnRules(Step step) throws Exception {
    step.run();
  }

  @jakarta.transaction.Transactional
  public void ofJakarta(Step step) throws Exception {
    step.run();
  }

  @Async
  @Transactional
  public CompletableFuture<Void> async(Step step) {
    unchecked(step);
    return CompletableFuture.completedFuture(null);
  }

  @Order(0)
  @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
  public void early(Early event) {
    unchecked(event.step());
  }

  @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
  public void beforeCommit(In event) {
    run(event, TransactionPhase.BEFORE_COMMIT);
  }

  @TransactionalEventListener(phase = TransactionPhase.AFTER_COMMIT)
  public void afterCommit(In event) {
    run(event, TransactionPhase.AFTER_COMMIT);
  }

  @TransactionalEventListener(phase = TransactionPhase.AFTER_ROLLBACK)
  public void afterRollback(In event) {
    run(event, TransactionPhase.AFTER_ROLLBACK);
  }

  @TransactionalEventListener(phase = TransactionPhase.AFTER_COMPLETION)
  public void afterCompletion(In event) {
    run(event, TransactionPhase.AFTER_COMPLETION);
  }

  private static void run(In event, TransactionPhase now) {
    if (event.phase() == now) {
      unchecked(event.step());
    }
  }
}

package io.github.multipaxos.frameworks;

import io.github.multipaxos.spring.PaxosAutoConfiguration;
import jakarta.jms.ConnectionFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A process that stops one transaction after its decision and one before, and waits to be killed.
 */
@Import(Resources.class)
@ImportAutoConfiguration(PaxosAutoConfiguration.class)
final class StuckCoordinator {

  static final String READY = "both transactions are stuck";

  public static void main(String[] arguments) throws InterruptedException {
    ApplicationContext context = SpringApplication.run(StuckCoordinator.class, arguments);
    stopAt(".commit.before", context, "decided");
    stopAt(".prepare.after", context, "undecided");
    System.out.println(READY);
  }

  private static void stopAt(String step, ApplicationContext context, String item)
      throws InterruptedException {
    Set<String> reached = ConcurrentHashMap.newKeySet();
    CountDownLatch branches = new CountDownLatch(3);
    Resources.fault =
        point -> {
          if (point.endsWith(step) || point.endsWith(".commit.before")) {
            if (point.endsWith(step) && reached.add(point)) {
              branches.countDown();
            }
            new CountDownLatch(1).await();
          }
        };
    TransactionTemplate transaction =
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    new Thread(() -> transaction.executeWithoutResult(any -> buy(context, item))).start();
    branches.await();
  }

  private static void buy(ApplicationContext context, String item) {
    new JdbcTemplate(context.getBean("orders", DataSource.class))
        .update("INSERT INTO purchase(id, item) VALUES (?, ?)", -item.length(), item);
    new JdbcTemplate(context.getBean("stock", DataSource.class))
        .update("INSERT INTO reserved VALUES (?)", item);
    new JmsTemplate(context.getBean(ConnectionFactory.class)).convertAndSend(item, "bought");
  }
}

package io.github.multipaxos.frameworks;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Writes to one database with JPA, to the other with JdbcTemplate, and to a queue. */
class Shop {

  private final JdbcTemplate stock;
  private final JmsTemplate jms;
  private final AtomicInteger deliveries = new AtomicInteger();
  @PersistenceContext private EntityManager orders;

  Shop(@Qualifier("stock") DataSource stock, JmsTemplate jms) {
    this.stock = new JdbcTemplate(stock);
    this.jms = jms;
  }

  @Transactional
  public void buy(String item, Runnable then) {
    orders.persist(new Purchase(item));
    stock.update("INSERT INTO reserved VALUES (?)", item);
    jms.convertAndSend(item, "bought");
    then.run();
  }

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  public void buyApart(String item) {
    buy(item, () -> {});
  }

  @Transactional(timeout = 1)
  public void buyQuickly(String item, Runnable then) {
    buy(item, then);
  }

  @Transactional
  public void reserve(String item) {
    stock.update("INSERT INTO reserved VALUES (?)", item);
  }

  @JmsListener(destination = "wishes")
  public void onWish(String item) {
    buy(item, () -> {});
    if (deliveries.incrementAndGet() == 1) {
      throw new IllegalStateException("the first delivery fails");
    }
  }

  public int deliveries() {
    return deliveries.get();
  }
}

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.*;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.spring.PaxosAutoConfiguration;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import javax.sql.*;
import org.h2.jdbcx.JdbcDataSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.*;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.test.context.TestContextManager;
import org.springframework.transaction.annotation.Transactional;

/** Runs the pages on Spring Boot and on transactions. H2 stands in for PostgreSQL. */
public class Application {
  private static final Duration LONG = Duration.ofMinutes(1);

  @ImportAutoConfiguration({PaxosAutoConfiguration.class, ConfigurationPropertiesAutoConfiguration.class, TransactionAutoConfiguration.class})
  static class Boot {}

  static class Reports {
    final Queue<Long> tokens = new ConcurrentLinkedQueue<>();

    void write(long token) { tokens.add(token); }
  }

  static class Tasks {
    @Bean
    LeaderTask reporting(Reports reports) {
      return grant -> reports.write(grant.token());
    }
  }

  record Teller(PaxosClient<Bank.Request, Object, Object> bank) {}

  public static void testMember(Path sources, Path data) throws Exception {
    var test = new BankTest();
    var spring = new TestContextManager(BankTest.class);
    spring.prepareTestInstance(test);
    test.addsADeposit();
    spring.afterTestClass();
  }

  public static void memberAndClient(Path sources, Path data) throws Exception {
    String port = "127.0.0.1:" + Loopback.freePort();
    try (var member = start(sources, data, port, "member locks serving", Bank.class, BankController.class, Reports.class, Tasks.class);
        var client = start(sources, data, port, "remote", Bank.class, Teller.class)) {
      assertEquals(5, client.getBean(Teller.class).bank().call(new Bank.Deposit("ann", 5)).join());
      assertEquals(7, member.getBean(BankController.class).deposit("ann", 2).join());
      assertTrue(member.getBean(Coordination.class).lock("a").acquire(LONG).join().isPresent());
      await().atMost(LONG).until(() -> !member.getBean(Reports.class).tokens.isEmpty());
    }
  }

  public static void transactions(Path sources, Path data) throws Exception {
    try (var member = start(sources, data, "", "member transactions", Databases.class, Shop.class)) {
      var orders = new JdbcTemplate(member.getBean("orders", DataSource.class));
      orders.execute("CREATE TABLE purchases (item VARCHAR)");
      new JdbcTemplate(member.getBean("stock", DataSource.class)).execute("CREATE TABLE reserved (item VARCHAR UNIQUE)");
      member.getBean(Shop.class).buy("hat");
      assertThrows(RuntimeException.class, () -> member.getBean(Shop.class).buy("hat"));
      assertEquals(List.of("hat"), orders.queryForList("SELECT item FROM purchases", String.class));
    }
  }

  private static ConfigurableApplicationContext start(Path sources, Path data, String port, String files, Class<?>... beans)
      throws Exception {
    var places = new StringJoiner(",", "--spring.config.location=", "");
    for (String name : files.split(" ")) {
      places.add(Files.writeString(data.resolve(name + ".yml"), Files.readString(sources.resolve(name + ".yml"))
          .replace("\"1=a:7001\", \"2=b:7001\", \"3=c:7001\"", "\"" + Loopback.members(1) + "\"")
          .replace("/var/lib/bank", data.resolve("bank").toString())
          .replace("0.0.0.0:7101", port)
          .replace("a:7101\", \"b:7101\", \"c:7101", port)
          .replaceAll("postgresql://db./(\\w+)", "h2:" + data.toString().replace('\\', '/') + "/$1;WRITE_DELAY=0")).toUri().toString());
    }
    var application = new SpringApplication(beans);
    application.addPrimarySources(List.of(Boot.class));
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setRegisterShutdownHook(false);
    application.setBannerMode(Banner.Mode.OFF);
    return application.run(places.toString(), "--paxos.client.ttl=1m", "--paxos.client.timeout=1m", "--ORDERS_PASSWORD=a", "--STOCK_PASSWORD=b");
  }
}

@Configuration
class Databases {
  @Bean @Primary @ConfigurationProperties("orders")
  XADataSource orders() { return new JdbcDataSource(); }

  @Bean @ConfigurationProperties("stock")
  XADataSource stock() { return new JdbcDataSource(); }
}

@Service
class Shop {
  private final JdbcTemplate orders;
  private final JdbcTemplate stock;

  Shop(DataSource orders, @Qualifier("stock") DataSource stock) {
    this.orders = new JdbcTemplate(orders);
    this.stock = new JdbcTemplate(stock);
  }

  @Transactional
  public void buy(String item) {
    orders.update("INSERT INTO purchases VALUES (?)", item);
    stock.update("INSERT INTO reserved VALUES (?)", item);
  }
}

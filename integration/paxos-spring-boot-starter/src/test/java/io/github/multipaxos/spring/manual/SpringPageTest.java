package io.github.multipaxos.spring.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.spring.PaxosGroup;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;

/** Runs the properties and the beans of the page on Spring Boot. */
class SpringPageTest {

  private static final Page PAGE = new Page("docs/use/spring.md");
  private static final Duration LONG = Duration.ofMinutes(1);

  static class Reports {
    final Queue<Long> tokens = new ConcurrentLinkedQueue<>();

    void write(long token) {
      tokens.add(token);
    }
  }

  static class Tasks {
    @Bean
    LeaderTask reporting(Reports reports) {
      return grant -> reports.write(grant.token());
    }
  }

  @Test
  void aMemberWithLocksServesItsControllerItsTaskAndARemoteClient(@TempDir Path data)
      throws IOException {
    String port = "127.0.0.1:" + Loopback.freePort();
    String member =
        PAGE.block("yaml", 0)
            .replace("\"1=a:7001\", \"2=b:7001\", \"3=c:7001\"", "\"" + Loopback.members(1) + "\"")
            .replace("/var/lib/bank", data.toString());
    String serving = PAGE.block("yaml", 2).replace("0.0.0.0:7101", port);
    String remote = PAGE.block("yaml", 3).replace("\"a:7101\", \"b:7101\", \"c:7101\"", port);
    var teller = Page.application(remote).withBean(Bank.class).withBean(Teller.class);

    Page.application(member, PAGE.block("yaml", 1), serving)
        .withUserConfiguration(Bank.class, BankController.class, Reports.class, Tasks.class)
        .run(
            server -> {
              BankController controller = server.getBean(BankController.class);
              assertThat(controller.deposit("ann", 5).join()).isEqualTo(5);
              teller.run(it -> assertThat(it.getBean(Teller.class).deposit("ann", 2)).isEqualTo(7));
              assertThat(controller.balance("ann").join()).isEqualTo(7);
              assertThat(server.getBean(Coordination.class).lock("a").acquire(LONG).join())
                  .isPresent();
              await().atMost(LONG).until(() -> !server.getBean(Reports.class).tokens.isEmpty());
            });
  }

  @Test
  void theControllerAndItsTestCompileWithTheBankOfTheTutorial(@TempDir Path classes)
      throws IOException {
    String bank = new Page("docs/use/tutorial.md").block("java", 0);
    Path sources = Path.of("src/test/java", getClass().getPackageName().split("\\.", -1));
    Path file =
        Files.writeString(
            classes.resolve("Bank.java"), "package " + getClass().getPackageName() + ";" + bank);
    String[] arguments = {
      "-proc:none",
      "-d",
      classes.toString(),
      "-cp",
      System.getProperty("java.class.path"),
      file.toString(),
      sources.resolve("BankController.java").toString(),
      sources.resolve("BankTest.java").toString()
    };

    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  record Teller(PaxosClient<Bank.Request, Object, Object> bank) {
    long deposit(String account, int amount) {
      return bank.call(new Bank.Deposit(account, amount)).join();
    }
  }

  static class Banks {
    @Bean
    @PaxosGroup("eu")
    Bank europe() {
      return new Bank();
    }

    @Bean
    @PaxosGroup("us")
    Bank america() {
      return new Bank();
    }

    @Bean
    BankController controller(@PaxosGroup("eu") Replica<Bank.State, Bank.Request, Object> bank) {
      return new BankController(bank);
    }
  }

  @Test
  @Tag("full")
  void theAnnotationSelectsOneOfTwoBanks() throws IOException {
    Page.application()
        .withPropertyValues("paxos.test-member=true", "paxos.main=eu")
        .withUserConfiguration(Banks.class)
        .run(
            context -> {
              context.getBean(BankController.class).deposit("ann", 5).join();

              Replica<?, ?, ?> other = context.getBean("america.replica", Replica.class);
              assertThat(other.read(it -> ((Bank.State) it).balances()).join()).isEmpty();
            });
  }
}

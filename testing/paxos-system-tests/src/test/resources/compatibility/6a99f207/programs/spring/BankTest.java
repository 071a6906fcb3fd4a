import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.multipaxos.spring.PaxosAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** The test that the page on Spring Boot shows. */
@DirtiesContext
@TestPropertySource(properties = "paxos.operation-timeout=1m")
@SpringBootTest(properties = "paxos.test-member=true")
class BankTest {
  @Autowired BankController controller;

  @Test
  void addsADeposit() {
    assertEquals(5, controller.deposit("ann", 5).join());
  }

  @ImportAutoConfiguration(PaxosAutoConfiguration.class)
  static class Starter {}

  @Configuration(proxyBeanMethods = false)
  @Import({Starter.class, Bank.class, BankController.class})
  static class Application {}
}

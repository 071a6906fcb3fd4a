package io.github.multipaxos.spring.manual;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import javax.sql.XADataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;

/** Checks the limit of AOT processing that the page on Spring Boot states for transactions. */
@Tag("full")
class TransactionsAheadOfTimeTest {

  static class Orders {
    @Bean
    XADataSource orders() {
      return new JdbcDataSource();
    }
  }

  @Test
  void aotProcessingFails() {
    assertThatThrownBy(
            () ->
                SpringPageTest.processAheadOfTime(
                    "paxos.transactions.enabled=true", Orders.class, BankTest.Starter.class))
        .hasMessageContaining("instance supplier is not supported");
  }
}

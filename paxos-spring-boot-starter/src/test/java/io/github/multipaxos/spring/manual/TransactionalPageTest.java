package io.github.multipaxos.spring.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import javax.tools.ToolProvider;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** Runs the properties and the classes of the page on transactions, with H2 for PostgreSQL. */
@Tag("full")
class TransactionalPageTest {

  private static final Page PAGE = new Page("docs/use/transactional.md");
  private static final String IMPORTS =
      """
      import javax.sql.*;
      import org.springframework.beans.factory.annotation.Qualifier;
      import org.springframework.boot.context.properties.ConfigurationProperties;
      import org.springframework.context.annotation.*;
      import org.springframework.jdbc.core.JdbcTemplate;
      import org.springframework.stereotype.Service;
      import org.springframework.transaction.annotation.Transactional;
      """;

  @EnableConfigurationProperties
  @EnableTransactionManagement
  static class Boot {}

  @Test
  void theShopWritesToBothDatabasesOrToNone(@TempDir Path directory) throws Exception {
    String classes = PAGE.block("java", 0) + PAGE.block("java", 1);
    Path source = directory.resolve("Shop.java");
    Files.writeString(
        source, IMPORTS + classes.replace("PGXADataSource", JdbcDataSource.class.getName()));
    var errors = new ByteArrayOutputStream();
    int failed =
        ToolProvider.getSystemJavaCompiler().run(null, null, errors, "-proc:none", "" + source);
    assertThat(failed).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    String yaml =
        PAGE.block("yaml", 0)
            .replaceAll("jdbc:postgresql://db./(\\w+)", "jdbc:h2:mem:page-$1;DB_CLOSE_DELAY=-1");

    try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
      Class<?> shop = loader.loadClass("Shop");
      Page.application(yaml)
          .withClassLoader(loader)
          .withPropertyValues("paxos.test-member=true", "ORDERS_PASSWORD=a", "STOCK_PASSWORD=b")
          .withUserConfiguration(Boot.class, loader.loadClass("Databases"), shop)
          .run(
              context -> {
                var orders = new JdbcTemplate(context.getBean("orders", DataSource.class));
                var stock = new JdbcTemplate(context.getBean("stock", DataSource.class));
                orders.execute("CREATE TABLE purchases (item VARCHAR)");
                stock.execute("CREATE TABLE reserved (item VARCHAR PRIMARY KEY)");
                Runnable buy =
                    () -> ReflectionTestUtils.invokeMethod(context.getBean(shop), "buy", "hat");

                buy.run();
                assertThatThrownBy(buy::run).isInstanceOf(DuplicateKeyException.class);

                assertThat(orders.queryForList("SELECT item FROM purchases", String.class))
                    .isEqualTo(List.of("hat"));
              });
    }
  }

  static class Orders {
    @Bean
    XADataSource orders() {
      return new JdbcDataSource();
    }
  }

  /** The page on Spring Boot states this limit. */
  @Test
  void aotProcessingFails() {
    assertThatThrownBy(
            () ->
                SpringPageTest.processAheadOfTime(
                    "paxos.transactions.enabled=true", Orders.class, BankTest.Starter.class))
        .hasMessageContaining("instance supplier is not supported");
  }
}

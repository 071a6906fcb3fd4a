package io.github.multipaxos.frameworks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.spring.PaxosAutoConfiguration;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import javax.tools.ToolProvider;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** Runs the properties and the classes of the page on transactions, with H2 for PostgreSQL. */
class TransactionalPageIT {

  private static final Path PAGE = Path.of("../../../../docs/use/transactional.md");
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

  @TempDir private Path directory;

  @EnableConfigurationProperties
  @EnableTransactionManagement
  @ImportAutoConfiguration(PaxosAutoConfiguration.class)
  static class Boot {}

  @Test
  void theShopWritesToBothDatabasesOrToNone() throws Exception {
    compile();
    try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()});
        var context = start(loader)) {
      var orders = new JdbcTemplate(context.getBean("orders", DataSource.class));
      var stock = new JdbcTemplate(context.getBean("stock", DataSource.class));
      orders.execute("CREATE TABLE purchases (item VARCHAR)");
      stock.execute("CREATE TABLE reserved (item VARCHAR PRIMARY KEY)");
      Class<?> type = loader.loadClass("Shop");
      Object shop = context.getBean(type);
      Method buy = type.getDeclaredMethod("buy", String.class);
      buy.setAccessible(true);

      buy.invoke(shop, "hat");
      assertThatThrownBy(() -> buy.invoke(shop, "hat"))
          .hasCauseInstanceOf(DuplicateKeyException.class);

      assertThat(orders.queryForList("SELECT item FROM purchases", String.class))
          .containsExactly("hat");
    }
  }

  private void compile() throws IOException {
    String classes = blocks("java").get(0) + blocks("java").get(1);
    Path source =
        Files.writeString(
            directory.resolve("Shop.java"),
            IMPORTS + classes.replace("PGXADataSource", JdbcDataSource.class.getName()));
    String classPath = System.getProperty("java.class.path");
    var errors = new ByteArrayOutputStream();
    int failed =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, "-proc:none", "-cp", classPath, source.toString());
    assertThat(failed).as(errors.toString(StandardCharsets.UTF_8)).isZero();
  }

  private ConfigurableApplicationContext start(ClassLoader loader) throws Exception {
    Path yaml =
        Files.writeString(
            directory.resolve("application.yml"),
            blocks("yaml")
                .get(0)
                .replaceAll(
                    "jdbc:postgresql://db./(\\w+)", "jdbc:h2:mem:page-$1;DB_CLOSE_DELAY=-1"));
    return new SpringApplicationBuilder(
            new DefaultResourceLoader(loader),
            Boot.class,
            loader.loadClass("Databases"),
            loader.loadClass("Shop"))
        .run(
            "--spring.config.location=" + yaml.toUri(),
            "--ORDERS_PASSWORD=a",
            "--STOCK_PASSWORD=b",
            "--paxos.id=1",
            "--paxos.members=1=127.0.0.1:" + Loopback.freePort(),
            "--paxos.data=" + directory.resolve("node").toUri().getPath(),
            "--paxos.segment-bytes=1m",
            "--paxos.client.ttl=1m",
            "--paxos.client.timeout=1m",
            "--paxos.operation-timeout=1m");
  }

  private static List<String> blocks(String language) throws IOException {
    return Pattern.compile("(?s)```" + language + "\\n(.*?)```")
        .matcher(Files.readString(PAGE))
        .results()
        .map(it -> it.group(1))
        .toList();
  }
}

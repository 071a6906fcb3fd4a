package io.github.multipaxos.examples.outbox;

import io.github.multipaxos.examples.outbox.Jobs.Job;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.NavigableMap;
import java.util.Properties;

/** Stores finished jobs in PostgreSQL, each once, however often it gets them. */
final class Receiver {

  private static final String SCHEMA =
      """
      CREATE TABLE IF NOT EXISTS finished_jobs
        (position bigserial, key bigint, job bigint, title text);
      CREATE TABLE IF NOT EXISTS outbox_progress
        (highest bigint NOT NULL, one boolean PRIMARY KEY CHECK (one));
      INSERT INTO outbox_progress VALUES (0, true) ON CONFLICT DO NOTHING
      """;

  /** One statement is one transaction, in which a paused leader cannot keep the lock. */
  private static final String STORE =
      """
      WITH progress AS (SELECT highest FROM outbox_progress FOR UPDATE),
      stored AS (
        INSERT INTO finished_jobs (key, job, title)
        SELECT key, job, title FROM unnest(?, ?, ?) AS batch (key, job, title), progress
        WHERE key > highest ORDER BY key
        RETURNING key)
      UPDATE outbox_progress SET highest = (SELECT max(key) FROM stored)
      WHERE EXISTS (SELECT FROM stored)
      """;

  private final String url;
  private volatile boolean hasSchema;

  Receiver(String url) {
    this.url = url;
  }

  /** Connects anew for each batch, to stay short. A busy program uses a pool. */
  void store(NavigableMap<Long, Job> batch) throws SQLException {
    Properties options = new Properties();
    options.setProperty("socketTimeout", "30"); // seconds; an interrupt does not end a JDBC call
    try (Connection connection = DriverManager.getConnection(url, options);
        PreparedStatement store = connection.prepareStatement(STORE)) {
      if (!hasSchema) {
        try (Statement create = connection.createStatement()) {
          create.execute(SCHEMA);
        }
        hasSchema = true;
      }
      store.setObject(1, batch.keySet().stream().mapToLong(key -> key).toArray());
      store.setObject(2, batch.values().stream().mapToLong(Job::id).toArray());
      store.setObject(3, batch.values().stream().map(Job::title).toArray(String[]::new));
      store.execute();
    }
  }
}

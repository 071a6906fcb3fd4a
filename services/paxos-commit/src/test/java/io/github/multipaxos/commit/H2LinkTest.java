package io.github.multipaxos.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class H2LinkTest {

  @TempDir private Path directory;

  private static void link(String url) throws SQLException {
    JdbcLink.open(Database.source(url), link -> {}).release(false);
  }

  private String file() {
    return "jdbc:h2:" + directory.resolve("shop");
  }

  @Test
  void refusesADatabaseThatDelaysItsWrites() {
    assertThatThrownBy(() -> link(file())).hasMessageContaining("append ;WRITE_DELAY=0");
  }

  @Test
  void takesADatabaseWhoseStoredSettingIsInEffect() throws SQLException {
    link(file() + ";WRITE_DELAY=0");

    assertThatCode(() -> link(file())).doesNotThrowAnyException();
    try (Connection connection = DriverManager.getConnection(file())) {
      var session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
      assertThat(session.getDatabase().getStore().getMvStore().getAutoCommitDelay()).isZero();
    }
  }

  @Test
  void takesADatabaseInMemory() {
    assertThatCode(() -> link("jdbc:h2:mem:;WRITE_DELAY=500")).doesNotThrowAnyException();
  }
}

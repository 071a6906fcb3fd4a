package io.github.multipaxos.commit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.SQLException;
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
  void refusesADatabaseThatHadNoDelayOnlyWhenItWasLastOpen() throws SQLException {
    link(file() + ";WRITE_DELAY=0");

    assertThatThrownBy(() -> link(file())).hasMessageContaining("append ;WRITE_DELAY=0");
  }

  @Test
  void takesADatabaseInMemory() {
    assertThatCode(() -> link("jdbc:h2:mem:;WRITE_DELAY=500")).doesNotThrowAnyException();
  }
}

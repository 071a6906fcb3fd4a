package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the migration that Kotlin has compiled from {@code Labels.kt}. */
class KotlinMigrationTest {

  private final URLClassLoader loader =
      new URLClassLoader(
          new URL[] {KotlinMigrationTest.class.getResource("/kotlin/labels.jar")},
          KotlinMigrationTest.class.getClassLoader());

  @SuppressWarnings("unchecked") // the types of the class are unknown to the compiler
  private TableMachine<Object, String, String> machine() {
    try {
      Object machine = loader.loadClass("labels.Labels").getConstructor().newInstance();
      return (TableMachine<Object, String, String>) machine;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  @AfterEach
  void close() throws IOException {
    loader.close();
  }

  @Test
  void migratesTheOldRowsWhileCommandsWriteNewOnes() {
    try (var cluster = TestCluster.start(this::machine, 1)) {
      cluster.propose("book").join();
      assertThat(cluster.propose("map").join()).isEqualTo("[null, null] {}");
      cluster.upgrade();

      cluster.finishMigrations(() -> cluster.propose("pen").join());

      assertThat(cluster.propose("look").join())
          .isEqualTo("[BOOK, MAP, PEN, PEN] {0=BOOK, 1=MAP, 2=PEN, 3=PEN}");
    }
  }

  @Test
  void aCheckedExceptionUndoesItsRow() {
    try (var cluster = TestCluster.start(this::machine, 1)) {
      cluster.propose("book").join();
      cluster.propose("torn").join();
      cluster.upgrade();

      assertThatThrownBy(cluster::finishMigrations).hasCauseInstanceOf(IOException.class);

      assertThat(cluster.propose("look").join()).isEqualTo("[BOOK, null] {0=BOOK}");
    }
  }
}

package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the machine that Kotlin has compiled from {@code Shelves.kt}. */
class KotlinMachineTest {

  private final URLClassLoader loader =
      new URLClassLoader(
          new URL[] {KotlinMachineTest.class.getResource("/kotlin/shelves.jar")},
          KotlinMachineTest.class.getClassLoader());

  private Replica<Object, String, Integer> replica;

  @BeforeEach
  @SuppressWarnings("unchecked") // the types of the class are unknown to the compiler
  void start() throws Exception {
    Object machine = loader.loadClass("shelves.Shelves").getConstructor().newInstance();
    replica =
        Replica.builder((TableMachine<Object, String, Integer>) machine)
            .node(ClusterFixture::alone)
            .start();
    replica.whenReady().get();
  }

  @AfterEach
  void stop() throws IOException {
    replica.close();
    loader.close();
  }

  @Test
  void aCheckedExceptionUndoesItsCommand() {
    assertThat(replica.propose("book").join()).isOne();

    assertThatThrownBy(() -> replica.propose("torn").join())
        .hasRootCauseInstanceOf(IOException.class)
        .cause()
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.APPLY_FAILED));

    assertThat(replica.read(it -> (Table<?, ?>) component(it, "items")).join().toString())
        .isEqualTo("{Place(shelf=a, number=0)=Item(name=book, note=null, tags=[new])}");
    assertThat(replica.read(it -> ((Cell<?>) component(it, "last")).get().toString()).join())
        .isEqualTo("Optional[book]");
    assertThat(replica.propose("map").join()).isEqualTo(2);
  }

  @Test
  void aCheckedExceptionParksItsTimer() {
    replica.propose("stuck").join();

    assertThat(replica.propose("book").join()).as("the handler has removed nothing").isEqualTo(2);
    assertThat(
            replica.read(it -> ((Deadlines<?>) component(it, "ends")).parked()).join().toString())
        .isEqualTo("[Place(shelf=a, number=0)]");
  }

  private static Object component(Object state, String name) {
    try {
      return state.getClass().getMethod(name).invoke(state);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}

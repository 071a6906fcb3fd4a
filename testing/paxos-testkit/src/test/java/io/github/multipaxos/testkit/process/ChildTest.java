package io.github.multipaxos.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // each start holds a copy of the sockets of other tests for a moment
class ChildTest {

  private static final String FORK = "multipaxos.loopback.fork";

  @TempDir private Path directory;

  public static void main(String[] arguments) {
    System.out.print(List.of(arguments) + System.getenv("PAXOS_ID") + System.getProperty(FORK));
    System.err.print("one\ntwo\nthree\n");
    System.exit(7);
  }

  @Test
  void getsItsArgumentsVariablesAndPortsAndReportsWhatItHasPrinted() throws IOException {
    Jvm jvm =
        Jvm.small(32).main(ChildTest.class).add("a b", 2).environment(Map.of("PAXOS_ID", "3"));

    try (Child child = jvm.start(directory.resolve("out"), directory.resolve("err"))) {
      assertThat(child.awaitExit()).isEqualTo(7);
      assertThat(child.output()).isEqualTo("[a b, 2]3" + System.getProperty(FORK));
      assertThat(child.lastErrors(2)).containsExactly("two", "three");
    }
  }
}

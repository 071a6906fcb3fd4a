package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.check.SavedReleases;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The build shows a result of another type, which no member compares (rules RL5 and RL7). */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class ChangedResultsTest {

  record State(Table<String, Long> rows) {}

  record Pay() implements First.Request, Second.Request, Command<Object, Long> {
    @Override
    public Long applyTo(Object machine, Moment at) {
      return 1L;
    }
  }

  static class First extends TableMachine<State, First.Request, Object> {
    sealed interface Request {}

    record Ship(int order) implements Request, Command<Object, Boolean> {
      @Override
      public Boolean applyTo(Object machine, Moment at) {
        return true;
      }
    }
  }

  static class Second extends TableMachine<State, Second.Request, Object> {
    sealed interface Request {}

    record Ship(int order) implements Request, Command<Object, String> {
      @Override
      public String applyTo(Object machine, Moment at) {
        return "shipped";
      }
    }
  }

  @Test
  void warnsOnceOfEachCommandWhoseResultHasChanged(@TempDir Path releases) throws IOException {
    try (var cluster = TestCluster.start(First::new)) {
      cluster.propose(new Pay()).join();
      cluster.propose(new First.Ship(1)).join();
      cluster.propose(new First.Ship(2)).join();
      cluster.saveRelease(releases.resolve("1.0"));
    }
    List<String> warnings = new ArrayList<>();

    assertThat(new SavedReleases<>(First::new, warnings::add).checkAll(releases)).isEmpty();
    assertThat(warnings).isEmpty();

    assertThat(new SavedReleases<>(Second::new, warnings::add).checkAll(releases)).isEmpty();
    assertThat(warnings).hasSize(2);
    assertThat(warnings.get(1))
        .contains("Ship[order=1] returns shipped", "has returned true", "add one with the new");
  }
}

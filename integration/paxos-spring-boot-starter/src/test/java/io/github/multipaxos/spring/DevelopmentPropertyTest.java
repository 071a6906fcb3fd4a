package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

class DevelopmentPropertyTest {

  @TempDir Path data;

  static class Visits extends TableMachine<Visits.State, String, Long> {
    record State(Table<String, Long> counts) {}

    private final long step;

    Visits(long step) {
      this.step = step;
    }

    @Override
    public Long apply(String name, Moment at) {
      return state().counts().merge(name, step, Long::sum);
    }
  }

  private ApplicationContextRunner application(long step, String property) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
        .withBean(Visits.class, () -> new Visits(step))
        .withPropertyValues(
            "paxos.development=true",
            "paxos.data=" + data,
            "paxos.segment-bytes=64k",
            "paxos.operation-timeout=1m",
            "paxos.close-timeout=1m",
            property);
  }

  @SuppressWarnings("unchecked") // the bean has the types of Visits
  private static long visit(ApplicationContext context) {
    return ((Replica<?, String, Long>) context.getBean(Replica.class)).propose("ann").join();
  }

  /** {@code DevToolsIT} does the same with DevTools, which also loads the classes again. */
  @ParameterizedTest
  @ValueSource(strings = {"paxos.coordination=false", "paxos.coordination=true"})
  void keepsTheDataThroughARestartWithEditedCode(String locks) {
    application(1, locks).run(it -> assertThat(visit(it)).isEqualTo(1));

    application(10, locks).run(it -> assertThat(visit(it)).isEqualTo(11));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "paxos.members=1=127.0.0.1:1",
        "paxos.fleet.size=3",
        "paxos.serve.listen=0.0.0.0:1"
      })
  void refusesThePropertiesOfADeployment(String property) {
    application(1, property)
        .run(
            it ->
                assertThat(it)
                    .getFailure()
                    .rootCause()
                    .hasMessageContaining("In production, remove paxos.development"));

    assertThat(data).isEmptyDirectory();
  }

  @Test
  void leavesTheDevelopersDataAloneInATest() {
    application(1, "paxos.test-member=true").run(it -> assertThat(visit(it)).isEqualTo(1));

    assertThat(data).isEmptyDirectory();
  }
}

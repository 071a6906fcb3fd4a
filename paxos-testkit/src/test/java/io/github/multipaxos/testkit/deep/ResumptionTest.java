package io.github.multipaxos.testkit.deep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class ResumptionTest {

  private static final List<String> RAN = new ArrayList<>();
  private static Resumption resumption;

  @TempDir private Path run;

  static class Passes {
    @Test
    void passes() {
      RAN.add("test");
    }
  }

  static class FailsOnce extends Passes {
    @Test
    void fails() {
      throw new AssertionError();
    }
  }

  static class FailsAtTheEnd extends Passes {
    @AfterAll
    static void fail() {
      throw new AssertionError();
    }
  }

  static class LacksItsCases extends Passes {
    @ParameterizedTest
    @MethodSource("absent")
    void neverRuns(String name) {
      RAN.add(name);
    }
  }

  static class LacksItsProgram {
    @Test
    void givesUp() {
      RAN.add("test");
      abort();
    }
  }

  @Tag(Resumption.MODEL)
  static class TwoModels {
    @RegisterExtension
    static final ExecutionCondition CONDITION = it -> resumption.evaluateExecutionCondition(it);

    @ParameterizedTest
    @ValueSource(strings = {"good", "bad"})
    void holds(String model) {
      RAN.add(model);
      assertThat(model).isEqualTo("good");
    }
  }

  @Test
  void leavesOutAClassThatPassed() throws IOException {
    assertThat(resume(Passes.class, "one")).containsExactly("test");
    assertThat(resume(Passes.class, "one")).isEmpty();
    assertThat(resume(Passes.class, "another")).containsExactly("test");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {FailsOnce.class, FailsAtTheEnd.class, LacksItsCases.class, LacksItsProgram.class})
  void repeatsAClassThatDidNotPass(Class<?> type) throws IOException {
    resume(type, "one");

    assertThat(resume(type, "one")).containsExactly("test");
  }

  @Test
  void repeatsOnlyTheModelThatFailed() throws IOException {
    assertThat(resume(TwoModels.class, "one")).containsExactly("good", "bad");
    assertThat(resume(TwoModels.class, "one")).containsExactly("bad");
    assertThat(resume(TwoModels.class, "one")).containsExactly("bad");
  }

  /** Runs the class with all earlier passes kept, and returns what ran. */
  private List<String> resume(Class<?> type, String module) throws IOException {
    Path results = run.resolve(Journal.RESULTS);
    List<String> earlier = Files.exists(results) ? Files.readAllLines(results) : List.of();
    Files.write(
        run.resolve(Journal.KEPT),
        earlier.stream()
            .filter(it -> it.startsWith(Journal.PASSED))
            .map(it -> it.substring(it.indexOf('\t') + 1))
            .toList());
    listenWith(new Resumption(new Journal(run, module)));
    LauncherFactory.create(
            LauncherConfig.builder()
                .enablePostDiscoveryFilterAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .addPostDiscoveryFilters(resumption)
                .addTestExecutionListeners(resumption)
                .build())
        .execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(type)).build());
    return List.copyOf(RAN);
  }

  private static void listenWith(Resumption next) {
    resumption = next;
    RAN.clear();
  }
}

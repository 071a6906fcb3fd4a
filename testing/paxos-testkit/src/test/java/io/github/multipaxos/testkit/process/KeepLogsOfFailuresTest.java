package io.github.multipaxos.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

@Isolated // Tests that run at the same time get each other's logs.
@DisabledOnOs(OS.WINDOWS)
class KeepLogsOfFailuresTest {

  @TempDir private Path reports;

  /** Leaves no file, because the site is closed. */
  private static void print(Path directory, String text) throws IOException {
    try (Site site = Site.in(directory)) {
      site.launch("member", new ProcessBuilder("echo", text)).awaitSuccess();
    }
  }

  static class Repeated {
    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
      print(directory, "class");
    }

    @ParameterizedTest
    @ValueSource(strings = {"good", "bad", "aborted", "worse"})
    void runs(String kind, @TempDir Path directory) throws IOException {
      print(directory, kind);
      assumeTrue(!kind.equals("aborted"));
      assertThat(kind).isEqualTo("good");
    }
  }

  static class Hanging {
    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
      print(directory, "stuck");
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.MILLISECONDS)
    void hangs() throws InterruptedException {
      new CountDownLatch(1).await();
    }
  }

  static class Unprepared {
    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
      print(directory, "no port");
      throw new IOException("no cluster");
    }

    @Test
    void neverRuns() {}
  }

  @Test
  void keepsTheLogsOfEachFailedTestAndOfItsClassAndNoOthers() throws IOException {
    assertThat(logsThatTheFailuresName(Repeated.class))
        .containsExactly("class\nbad\n", "class\nworse\n");
    assertThat(reports.toFile().list()).containsOnly("Repeated.runs-logs", "Repeated.runs-logs-2");
  }

  @Test
  void keepsTheLogsAfterATimeout() throws IOException {
    assertThat(logsThatTheFailuresName(Hanging.class)).containsExactly("stuck\n");
  }

  @Test
  void keepsTheLogsOfAClassThatCannotBegin() throws IOException {
    assertThat(logsThatTheFailuresName(Unprepared.class)).containsExactly("no port\n");
  }

  private List<String> logsThatTheFailuresName(Class<?> tests) throws IOException {
    var failures =
        EngineTestKit.engine("junit-jupiter")
            .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
            .configurationParameter(KeepLogsOfFailures.REPORTS, reports.toString())
            .selectors(selectClass(tests))
            .execute()
            .allEvents()
            .failed()
            .map(
                it ->
                    it.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow());
    List<String> all = new ArrayList<>();
    for (Throwable failure : failures.toList()) {
      Throwable[] notes = failure.getSuppressed();
      String place = notes[notes.length - 1].getMessage().replaceFirst(".*? are in ", "");
      StringBuilder text = new StringBuilder();
      try (Stream<Path> logs = Files.list(Path.of(place))) {
        for (Path log : logs.sorted().toList()) {
          text.append(Files.readString(log));
        }
      }
      all.add(text.toString());
    }
    return all;
  }
}

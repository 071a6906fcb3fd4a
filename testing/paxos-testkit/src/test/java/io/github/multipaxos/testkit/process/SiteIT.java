package io.github.multipaxos.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no SIGTERM")
class SiteIT {

  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  @TempDir private Path work;
  @TempDir private Path logs;

  /** Asks a process until it fails, and reports that as a benchmark would. */
  static final class Parent {
    public static void main(String[] args) throws Exception {
      try (Site site = Site.in(Path.of(args[0]), Jvm.smallOptions(32))) {
        site.own(() -> 200L, Thread::sleep); // time for a report, after the process was killed
        ReplicaProcess echo = site.start("echo", Echo.class, site.directory());
        echo.awaitReady();
        System.out.println(echo.call(Line.of("asks"), "asks"));
        try {
          echo.call(Line.of("hang"), "hang");
        } catch (FailedRunException e) {
          System.out.println(e.getMessage());
        }
      }
    }
  }

  static final class Echo {
    public static void main(String[] args) {
      Answers.serve(
          Path.of(args[0]),
          () ->
              request -> {
                if (request.verb().equals("hang")) {
                  System.in.readAllBytes(); // until the parent has gone
                }
                return request;
              });
    }
  }

  private Child startParent() throws IOException {
    return Jvm.small(32).main(Parent.class).add(work).start(logs.resolve("output"));
  }

  private static List<ProcessHandle> awaitChildren(Child parent) {
    await().atMost(MAX_WAIT).until(() -> parent.output().contains("asks"));
    return parent.process().children().toList();
  }

  @Test
  void endsQuietlyOnASignalAndLeavesNothing() throws IOException {
    try (Child parent = startParent()) {
      List<ProcessHandle> children = awaitChildren(parent);

      assertThat(parent.terminate()).isEqualTo(128 + 15);

      assertThat(parent.output()).isEqualToIgnoringNewLines("asks");
      assertThat(children).hasSize(1).noneMatch(ProcessHandle::isAlive);
      assertThat(work).isEmptyDirectory();
    }
  }

  @Test
  void isDeletedByItsProcessesIfItsOwnerIsKilled() throws IOException {
    try (Child parent = startParent()) {
      assertThat(awaitChildren(parent)).hasSize(1);

      parent.kill();

      await().atMost(MAX_WAIT).until(() -> work.toFile().list().length == 0);
    }
  }
}

package io.github.multipaxos.benchmarks.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.benchmarks.flood.FloodedReplica;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Overloads a cluster of processes with small heaps and default memory budgets: replicas propose
 * continuously without waiting for results. Checks that excess commands are rejected, that the
 * processes survive, and that the cluster works afterwards.
 */
@Tag("full")
@TestInstance(Lifecycle.PER_CLASS) // the floods share a cluster
class FloodIT {

  private static final int REPLICAS = 3;
  private static final int COMMAND_BYTES = 1024;
  private static final int COMMANDS = 2_000_000;
  private static final Duration FLOOD = Duration.ofSeconds(5);

  /**
   * The limit on GC pauses. Normal pauses take tenths of a second; a nearly full heap takes tens.
   */
  private static final long PAUSE_MILLIS = 5_000;

  /** Options that end the process after an OutOfMemoryError, so that the test detects it. */
  private static final List<String> SMALL_JVM =
      List.of("-Xmx256m", "-XX:+UseParallelGC", "-XX:+ExitOnOutOfMemoryError");

  private Site site;
  private int nextNumber; // of a command
  private final List<ReplicaProcess> replicas = new ArrayList<>();

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    site = Site.in(directory, SMALL_JVM);
    String members = Loopback.members(REPLICAS).toString();
    for (int id = 1; id <= REPLICAS; id++) {
      replicas.add(
          site.start("replica-" + id, FloodedReplica.class, id, members, site.directory()));
    }
    for (ReplicaProcess replica : replicas) {
      replica.awaitReady();
    }
  }

  @AfterAll
  void end() {
    site.close();
  }

  @Test
  void endsInRejectionsAtTheLeader() throws Exception {
    ReplicaProcess leader = awaitLeader();

    flood(List.of(leader));

    assertClusterWorks();
  }

  @Test
  void endsInRejectionsAtAFollower() throws Exception {
    ReplicaProcess leader = awaitLeader();
    ReplicaProcess follower =
        replicas.stream().filter(each -> each != leader).findFirst().orElseThrow();

    flood(List.of(follower));

    assertClusterWorks();
  }

  /** The leader holds its own commands and those that both followers forward. */
  @Test
  void endsInRejectionsEverywhereAtOnce() throws Exception {
    awaitLeader();

    flood(replicas);

    assertClusterWorks();
  }

  private ReplicaProcess awaitLeader() {
    return Awaitility.await("a leader")
        .atMost(Duration.ofSeconds(60))
        .until(this::leader, leaders -> !leaders.isEmpty())
        .get(0);
  }

  private List<ReplicaProcess> leader() throws Exception {
    List<ReplicaProcess> leaders = new ArrayList<>();
    for (ReplicaProcess replica : replicas) {
      if (replica.call(Line.of("leader"), "leader").count("isSelf") == 1) {
        leaders.add(replica);
      }
    }
    return leaders;
  }

  /** Overloads several replicas at the same time and checks the results of their commands. */
  private void flood(List<ReplicaProcess> flooded) {
    List<CompletableFuture<Line>> floods = new ArrayList<>();
    for (ReplicaProcess replica : flooded) {
      int first = nextNumber;
      nextNumber += COMMANDS;
      floods.add(CompletableFuture.supplyAsync(() -> propose(replica, first, COMMANDS, FLOOD)));
    }
    for (CompletableFuture<Line> flood : floods) {
      Line reply = flood.join();
      System.out.println(reply);
      assertThat(reply.count("acknowledged")).as("%s", reply).isPositive();
      assertThat(reply.count("overloaded")).isPositive();
      assertConsistent(reply);
    }
  }

  private static Line propose(ReplicaProcess replica, int first, int commands, Duration atMost) {
    Line request =
        Line.of("flood")
            .with("first", first)
            .with("commands", commands)
            .with("bytes", COMMAND_BYTES)
            .with("millis", atMost.toMillis());
    try {
      return replica.call(request, "flooded");
    } catch (FailedRunException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static void assertConsistent(Line reply) {
    assertThat(reply.count("unanswered")).isZero();
    assertThat(reply.text("unexpectedFailure")).isEqualTo("null");
    assertThat(reply.count("lost")).as("acknowledged, but not applied").isZero();
    assertThat(reply.count("rejectedButApplied")).as("rejected, but applied").isZero();
  }

  private void assertClusterWorks() throws Exception {
    for (ReplicaProcess replica : replicas) {
      Line after = propose(replica, nextNumber++, 1, FLOOD);
      assertConsistent(after);
      assertThat(after.count("acknowledged")).as("after the flood: %s", after).isEqualTo(1);
    }
    List<Line> states = new ArrayList<>();
    for (ReplicaProcess replica : replicas) {
      states.add(replica.call(Line.of("state"), "state"));
    }
    System.out.println(states);

    assertThat(states).extracting(state -> state.number("digest")).containsOnly(digest(states));
    assertThat(states).extracting(state -> state.number("repeated")).containsOnly(0L);
    assertThat(states)
        .allSatisfy(
            state -> assertThat(state.number("longestPauseMillis")).isLessThan(PAUSE_MILLIS));
  }

  private static long digest(List<Line> states) {
    return states.get(0).number("digest");
  }
}

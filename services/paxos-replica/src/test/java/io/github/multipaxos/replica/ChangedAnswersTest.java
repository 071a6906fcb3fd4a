package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.node.base.Levels;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.watch.Feed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member refuses a release whose results or events earlier clients would misread (rule RL2). */
class ChangedAnswersTest {

  private static final String FIRST =
      """
      public class App extends TableMachine<App.State, App.Request, Object> {
        record State(Table<String, Long> rows) {}
        sealed interface Request {}
        enum Plan { BASIC, GOLD }
        record Terms(Plan plan, int days, @DefaultValue("5") long fee, Optional<String> note) {}
        record Paid(long amount, @DefaultValue("1") long tax) {}
        record Ping() implements Request, Command<App, Long> {
          public Long applyTo(App app, Moment at) { return null; }
        }
        record Get() implements Request, Query<State, Terms> { public Terms readFrom(State state, Moment at) { return null; } }
        protected Class<?> eventType() { return Paid.class; }
      }
      """;

  /** Its requests share the type of their results. */
  private static final String UNTYPED =
      """
      public class App extends TableMachine<App.State, App.Request, App.Reply> {
        record State(Table<String, Long> rows) {}
        sealed interface Request {}
        sealed interface Reply {}
        record Terms(@DefaultValue("5") long fee) implements Reply {}
        record Done() implements Reply {}
        record Get() implements Request {}
        public Reply apply(Request request, Moment at) { return new Done(); }
      }
      """;

  private static final String NOTE = ", Optional<String> note";

  private static CompiledReleases releases;

  @BeforeAll
  static void compile(@TempDir Path directory) throws IOException {
    Map<String, String> all = new HashMap<>();
    all.put("First", FIRST);
    all.put("OtherDefault", FIRST.replace("\"5\"", "\"7\""));
    all.put("Renamed", FIRST.replace("> note", "> remark"));
    all.put("RenamedRequired", FIRST.replace("int days", "int period"));
    all.put("Retyped", FIRST.replace("int days", "String days"));
    all.put("Dropped", FIRST.replace(NOTE, ""));
    all.put("OtherEvent", FIRST.replace("\"1\"", "\"2\""));
    all.put("Added", FIRST.replace(NOTE, NOTE + ", Optional<String> more, long required"));
    all.put("Widened", FIRST.replace("int days", "long days").replace("GOLD", "GOLD, SILVER"));
    all.put("Aliased", FIRST.replace(NOTE, ", @StoredName(\"note\") Optional<String> remark"));
    all.put(
        "Replaced",
        FIRST
            .replace("\"5\") long fee", "\"7\") long charge")
            .replace("record Terms", "@RemovedComponents(\"fee\") record Terms"));
    all.put("OtherRequest", FIRST.replace("\"5\"", "\"7\"").replace("Get()", "Find()"));
    all.put("Silent", FIRST.replace("Paid.class", "String.class"));
    all.put("Counting", FIRST.replace("Paid.class", "Long.class"));
    all.put("Untyped", UNTYPED);
    all.put("UntypedOther", UNTYPED.replace("\"5\"", "\"7\""));
    all.put(
        "Typed",
        UNTYPED
            .replace("App.Reply>", "Object>")
            .replaceAll("public Reply apply.*", "")
            .replace(
                "implements Request {}",
                "implements Request, Command<App, Terms> {"
                    + " public Terms applyTo(App app, Moment at) { return null; } }"));
    releases = new CompiledReleases(directory, all);
  }

  @AfterAll
  static void close() throws IOException {
    releases.close();
  }

  private static DrivenReplicas clusterOf(int size, String release) {
    var cluster = new DrivenReplicas(size, () -> releases.machine(release));
    cluster.rest();
    return cluster;
  }

  private static void assertRollsOut(DrivenReplicas cluster, String release) {
    for (int id = 3; id >= 1; id--) {
      assertThat(releases.deploy(cluster, release, List.of(id))).as(release).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "First, OtherDefault, the result of Get, Terms.fee with another @DefaultValue",
    "First, Renamed, Terms.note, @StoredName(\"note\")",
    "First, RenamedRequired, Terms.days, @StoredName(\"days\")",
    "First, Retyped, Terms.days as Integer, add an optional component",
    "First, Dropped, only once no client reads it, @RemovedComponents(\"note\")",
    "First, OtherEvent, the events, Paid.tax",
    "Untyped, UntypedOther, the results, Terms.fee"
  })
  void theFirstUpgradedMemberRefuses(String first, String next, String place, String detail) {
    try (var cluster = clusterOf(3, first)) {
      String refusal = releases.deploy(cluster, next, List.of(3));

      assertThat(refusal).contains(place, detail, "The data is intact");
      assertThat(releases.deploy(cluster, first, List.of(3))).isNull();
    }
  }

  @Test
  void aSoleMemberRefusesAfterASnapshot() {
    try (var cluster = clusterOf(1, "First")) {
      cluster.node(1).snapshot().join();

      assertThat(releases.deploy(cluster, "Renamed", List.of(1))).contains("Terms.note");
      assertThat(releases.deploy(cluster, "First", List.of(1))).isNull();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Added", "Widened", "Aliased", "Replaced", "OtherRequest", "Silent"})
  void aCorrectReleaseIsDeployedAndRolledBack(String next) {
    try (var cluster = clusterOf(3, "First")) {
      assertRollsOut(cluster, next);
      cluster.node(3).snapshot().join();

      assertRollsOut(cluster, "First");
    }
  }

  @ParameterizedTest
  @CsvSource({"Silent, Counting", "Untyped, Typed"})
  void aReleaseMayChooseItsEventsOrTypeItsRequests(String first, String next) {
    try (var cluster = clusterOf(3, first)) {
      assertRollsOut(cluster, next);
    }
  }

  @Test
  void theNamesAreAnnouncedWhenTheClusterReachesLevel15() {
    try (var cluster = DrivenReplicas.atLevel(14, 3, () -> releases.machine("First"))) {
      assertRollsOut(cluster, "OtherDefault");

      cluster.driver.serveAt(Levels.OWN);
      assertRollsOut(cluster, "OtherDefault");
      cluster.node(1).changeMembers(it -> it.upgrade()).join();
      cluster.rest();

      assertThat(cluster.failed()).isEmpty();
      assertThat(releases.deploy(cluster, "First", List.of(3))).contains("Terms.fee");
    }
  }

  record Fee(@DefaultValue("5") long amount) {}

  @StoredName("Fee")
  record HigherFee(@DefaultValue("7") long amount) {}

  private record Idle<R, E>(Feed<E> feed) implements ServiceMachine<String, R, E> {
    Idle() {
      this(Feed.retaining(100, event -> 1));
    }

    @Override
    public R apply(String command, Moment at) {
      throw new UnsupportedOperationException();
    }

    @Override
    public R query(String query, Moment at) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static <R, E> String failureOfEndpoint(
      Driver driver, MemoryDisk disk, Class<R> results, Class<E> events) throws IOException {
    var service =
        Service.of("fees", CborCodec.of(String.class), CborCodec.of(results), CborCodec.of(events));
    List<DrivenNode> process = new ArrayList<>();
    var endpoint =
        Endpoint.start(
            service,
            new Idle<R, E>(),
            node -> {
              node.self(1).members(DrivenCluster.members(1));
              process.add(
                  driver.place(node.log(driver.newLog(1, disk)).transport(driver.newTransport())));
            });
    process.get(0).stopOn(SafetyViolation.class);
    driver.advance(Duration.ofSeconds(8));
    String failure = endpoint.node().details().failure().orElse("");
    process.get(0).kill();
    disk.kill();
    return failure;
  }

  @Test
  void anEndpointChecksTheCodecsOfItsService() throws IOException {
    Driver driver = new Driver();
    MemoryDisk disk = new MemoryDisk(1);
    assertThat(failureOfEndpoint(driver, disk, Fee.class, Fee.class)).isEmpty();

    assertThat(failureOfEndpoint(driver, disk, HigherFee.class, Fee.class)).contains("the results");
    assertThat(failureOfEndpoint(driver, disk, Fee.class, HigherFee.class)).contains("the events");
  }

  @Test
  void aMemberInDevelopmentTakesEveryEdit(@TempDir Path data) throws IOException {
    var settings =
        Settings.of(Map.of("development", "true", "data", data.toString(), "segment-bytes", "64k"));

    for (String release : List.of("First", "Renamed")) {
      try (var replica = Replica.start(releases.machine(release), settings)) {
        replica.whenReady().join();
        assertThat(replica.node().details().failure()).isEmpty();
      }
    }
  }
}

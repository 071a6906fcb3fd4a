package io.github.multipaxos.server.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Three servers, their clients and the command, as processes that are killed and frozen. */
@Tag("full")
@DisabledOnOs(OS.WINDOWS)
class LockServiceIT {

  private static final List<Integer> IDS = List.of(1, 2, 3);
  private static final String CHILD = "sh -c 'echo child=$$; exec sleep 600' & wait";

  @TempDir private Path directory;
  private final Members members = Loopback.members(3);
  private final List<Integer> ports = IDS.stream().map(id -> Loopback.freePort()).toList();
  private final List<Integer> pages = IDS.stream().map(id -> Loopback.freePort()).toList();
  private final Map<Integer, Child> servers = new HashMap<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private Site site;

  @BeforeEach
  void startServers() throws IOException {
    site = Site.in(directory);
    for (int id : IDS) {
      start(id);
    }
    IDS.forEach(this::awaitReady);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  private static Wait eventually() {
    return Wait.await().pollInterval(Duration.ofMillis(20));
  }

  private void start(int id) throws IOException {
    String advertised = IDS.stream().map(it -> it + "=" + address(it)).collect(joining(","));
    servers.put(
        id,
        site.launch(
            "server-" + id,
            Jvm.small(192)
                .jar(Programs.SERVER)
                .add(
                    "--id=" + id,
                    "--members=" + members,
                    "--data=" + directory.resolve("data-" + id),
                    "--port=" + ports.get(id - 1),
                    "--advertise=" + advertised,
                    "--segment-size=1MiB",
                    "--set=max-reconnect=100ms",
                    "--status-port=" + pages.get(id - 1))));
  }

  private String address(int id) {
    return "127.0.0.1:" + ports.get(id - 1);
  }

  private String status(int id) throws IOException, InterruptedException {
    URI page = URI.create("http://127.0.0.1:" + pages.get(id - 1) + "/status");
    return http.send(HttpRequest.newBuilder(page).build(), BodyHandlers.ofString()).body();
  }

  /** A server refuses connections until it has opened its status port, and never resets one. */
  private void awaitReady(int id) {
    eventually()
        .ignoreExceptionsInstanceOf(ConnectException.class)
        .until(() -> status(id).contains("\"ready\":true"));
  }

  private int leader() {
    return eventually()
        .until(
            () -> {
              for (int id : IDS) {
                if (status(id).contains("\"role\":\"leader\"")) {
                  return id;
                }
              }
              return 0;
            },
            id -> id != 0);
  }

  @Test
  void losesNoUpdateWhileServersAndHoldersAreKilledAndFrozen() throws Exception {
    try (FencedCounter counter = new FencedCounter()) {
      Map<Long, Child> adders = new HashMap<>();
      String classes =
          Programs.SERVER + File.pathSeparator + Programs.SERVER.resolveSibling("test-classes");
      for (int id : IDS) { // each knows one server, and learns the others from it
        Child adder =
            site.launch(
                "adder",
                Jvm.small(192)
                    .add("-cp", classes, Adder.class.getName(), address(id), counter.port()));
        adders.put(adder.process().pid(), adder);
      }
      awaitProgress(counter);

      Child frozen = freezeHolder(counter, adders);
      awaitProgress(counter);
      wake(frozen, counter);

      int killed = leader();
      servers.get(killed).kill();
      awaitProgress(counter);
      start(killed);
      awaitReady(killed);

      Child leader = servers.get(leader());
      frozen = freezeHolder(counter, adders);
      leader.signal("STOP");
      awaitProgress(counter);
      leader.signal("CONT");
      wake(frozen, counter);

      leader = servers.get(leader());
      freezeHolder(counter, adders).kill();
      leader.kill();
      awaitProgress(counter);

      FencedCounter.Totals totals = counter.totals();
      assertThat(totals.value()).isEqualTo(totals.writes());
      for (Child adder : adders.values()) {
        assertThat(adder.output()).doesNotContain(Adder.OVERTAKEN);
      }
      assertThat(adders.values()).filteredOn(it -> it.process().isAlive()).hasSize(2);
    }
  }

  private static void awaitProgress(FencedCounter counter) {
    long before = counter.totals().writes();
    eventually()
        .watching(() -> counter.totals().writes())
        .until(() -> counter.totals().writes() > before + 20);
  }

  /** Freezes a holder between its read and its write. */
  private static Child freezeHolder(FencedCounter counter, Map<Long, Child> adders)
      throws Exception {
    CompletableFuture<Child> frozen = new CompletableFuture<>();
    counter.beforeNextAnswer(
        pid -> {
          try {
            Programs.freeze(adders.get(pid));
            frozen.complete(adders.get(pid));
          } catch (RuntimeException e) {
            frozen.completeExceptionally(e);
          }
        });
    return frozen.get(Programs.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Its write would undo all that the others have added since. */
  private static void wake(Child frozen, FencedCounter counter) throws Exception {
    long before = counter.totals().refusals();
    frozen.signal("CONT");
    eventually().until(() -> counter.totals().refusals() > before);
  }

  @Test
  void theCommandRunsOnlyWhileItHoldsTheLock() throws Exception {
    String script = "trap 'exit 7' TERM; " + CHILD;
    Child terminated = lock("10s", script).awaitOutput("child=");
    Child killed = lock("8s", script).awaitOutput("is held by " + terminated.process().pid() + "@");

    terminated.signal("TERM");
    assertThat(terminated.awaitExit()).isEqualTo(7);
    assertThat(childRuns(terminated)).isFalse();

    killed.awaitOutput("child=");
    Child cutOff = lock("8s", "trap '' TERM; " + CHILD).awaitOutput("waiting");
    killed.kill();
    eventually().until(() -> !childRuns(killed));

    cutOff.awaitOutput("child=");
    servers.get(1).signal("STOP");
    servers.get(2).signal("STOP");
    assertThat(cutOff.awaitExit()).isEqualTo(74);
    assertThat(cutOff.output()).contains("the lock 'billing' may be lost");
    assertThat(childRuns(cutOff)).isFalse();

    servers.get(1).signal("CONT");
    servers.get(2).signal("CONT");
    IDS.forEach(this::awaitReady);
    Child next = lock("10s", "read line; echo \"$line $PAXOS_LOCK_TOKEN\"; exit 3");
    next.process().getOutputStream().write("token\n".getBytes(UTF_8));
    next.process().getOutputStream().close();
    assertThat(next.awaitExit()).isEqualTo(3);
    assertThat(next.output()).containsPattern("(?m)^token \\d+$");

    servers.get(3).signal("TERM");
    assertThat(servers.get(3).awaitExit()).isEqualTo(143);
  }

  private Child lock(String ttl, String script) throws IOException {
    return site.launch(
        "lock",
        Jvm.small(192)
            .environment(
                Map.of("PAXOS_SERVERS", IDS.stream().map(this::address).collect(joining(","))))
            .jar(Programs.PAXOS)
            .add("lock", "billing", "--ttl=" + ttl, "--timeout=1m", "--", "sh", "-c", script));
  }

  /** Asks ps, because a process that nobody reaps is alive to the JDK. */
  private static boolean childRuns(Child holder) throws IOException {
    String pid = holder.output().replaceFirst("(?s).*child=(\\d+).*", "$1");
    String state = Programs.state(pid);
    return !state.isEmpty() && !state.startsWith("Z");
  }
}

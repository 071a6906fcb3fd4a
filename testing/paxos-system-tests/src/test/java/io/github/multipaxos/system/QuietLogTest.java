package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the log says while replicas start and stop as in the tutorial, on sockets and files. */
@Isolated // captures the log, and binds ports again at once
class QuietLogTest {

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Redials and timeouts on the sockets need real time, so that they could log a warning. */
  private static final Duration APART = Duration.ofSeconds(2);

  /** These lines report a measurement of the machine, which is true if that is overloaded. */
  private static final Pattern SLOW_MACHINE =
      Pattern.compile(
          "the process did not run for|held up the protocol thread for|has been at slot"
              + "|has been running for|finds its disk slow|no handshake within");

  /** These lines report a wait of at least {@link #LONG_WAIT}, so no shorter step may have one. */
  private static final Pattern WAITED_LONG =
      Pattern.compile("no leader for_seconds|cannot reach peer|cannot call a group|waits to found");

  /** These lines report a short timeout, which only a slow or long step may miss. */
  private static final Pattern TIMED_OUT =
      Pattern.compile(
          "keeps leading|reaches no member|the cluster waits for|in time, the shutdown");

  private static final Duration LONG_WAIT = Duration.ofSeconds(15);

  @TempDir private Path directory;
  private final CapturedLog log = CapturedLog.begin();
  private final String members = Loopback.members(3).toString();
  private final String fleetAddress = Loopback.fleetAddress(3);
  private final List<String> clientPorts = freeAddresses();
  private final List<String> statusPorts = freeAddresses();

  /** The replicas of each running server. The first is that of the main group. */
  private final Map<Integer, List<Replica<?, String, Long>>> servers = new ConcurrentHashMap<>();

  private boolean isFleet;
  private boolean hasSecondGroup;
  private boolean isFounded;
  private long deposits;

  record Accounts(Table<String, Long> balances) {}

  static final class Bank extends TableMachine<Accounts, String, Long> {
    @Override
    public String name() {
      return "bank";
    }

    @Override
    public Long apply(String account, Moment at) {
      return state().balances().merge(account, 1L, Long::sum);
    }
  }

  private interface Step {
    void run() throws Exception;
  }

  @AfterEach
  void stopAll() {
    try (log) {
      List.copyOf(servers.keySet()).forEach(this::stop);
    }
  }

  @ParameterizedTest(name = "fleet: {0}, second group: {1}")
  @CsvSource({"false, false", "false, true", "true, true"})
  @Tag("full")
  @Timeout(600)
  void hasNoWarningWhileAHealthyClusterStartsRestartsAndStops(boolean fleet, boolean second)
      throws Exception {
    isFleet = fleet;
    hasSecondGroup = second;

    quietly("the founding", () -> startApart(3, 1, 2));
    isFounded = true;
    try (var teller = teller()) {
      quietly("the first call", () -> deposit(teller));
      int leader = leader();
      for (int id : List.of(leader, leader % 3 + 1, (leader + 1) % 3 + 1)) {
        quietly("the restart of " + id, () -> restart(id, teller));
      }
    }
    quietly("the stop of one after the other", () -> stopApart(leader()));
    quietly("the start of all", () -> startApart(2, 3, 1));
    try (var teller = teller()) {
      quietly("the last call", () -> deposit(teller));
    }
    quietly("the stop of all at once", this::stopAtOnce);
  }

  @Test
  void saysNothingOfAGroupAfterItHasClosed() throws IOException {
    String alone = Loopback.members(1).toString();
    try (var main = Replica.start(new Bank(), 1, alone, directory)) {
      try (var second = Replica.builder(new Bank()).node(main.host().group("second")).start()) {
        second.whenReady().join();
        main.whenReady().join();
      }
    }

    List<String> lines = log.take();
    for (String group : List.of("main", "second")) {
      assertThat(lines)
          .filteredOn(it -> it.matches(".* group=\\S*" + group + ".*"))
          .last()
          .asString()
          .startsWith("INFO closed");
    }
  }

  @Test
  void hasAWarningIfAClientReachesNoMember() throws IOException {
    var teller = teller();
    try {
      until(() -> log.take().stream().anyMatch(it -> it.startsWith("WARN reaches no member")));
    } finally {
      teller.close();
    }
  }

  private void quietly(String what, Step step) throws Exception {
    long began = System.nanoTime();
    step.run();
    List<String> lines = log.take();
    boolean wasLong = System.nanoTime() - began >= LONG_WAIT.toNanos();
    boolean wasSlow = wasLong || lines.stream().anyMatch(SLOW_MACHINE.asPredicate());

    assertThat(lines)
        .as("the log of %s:%n%s", what, String.join("\n", lines))
        .noneMatch(it -> it.contains("the main group"))
        .filteredOn(it -> !it.startsWith("INFO "))
        .filteredOn(it -> !SLOW_MACHINE.matcher(it).find())
        .filteredOn(it -> !(wasLong && WAITED_LONG.matcher(it).find()))
        .filteredOn(it -> !(wasSlow && TIMED_OUT.matcher(it).find()))
        .isEmpty();
  }

  private void startApart(int... ids) throws Exception {
    for (int id : ids) {
      Thread.sleep(servers.isEmpty() ? 0 : APART.toMillis());
      start(id);
    }
    awaitAll();
  }

  private void restart(int id, PaxosClient<String, Long, ?> teller) throws Exception {
    stop(id);
    deposit(teller);
    start(id);
    awaitAll();
  }

  private void stopApart(int first) throws InterruptedException {
    stop(first);
    for (int id : List.copyOf(servers.keySet())) {
      Thread.sleep(APART.toMillis());
      stop(id);
    }
  }

  private void stopAtOnce() {
    Stream.of(1, 2, 3)
        .map(id -> CompletableFuture.runAsync(() -> stop(id), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void start(int id) throws IOException {
    Path data = Files.createDirectories(directory.resolve("bank-" + id));
    Map<String, Object> settings = new HashMap<>();
    if (isFleet) {
      Files.writeString(data.resolve(".volume"), "");
      settings.put("fleet", Map.of("address", fleetAddress, "self", id - 1, "size", 3));
    } else {
      settings.putAll(Map.of("id", id, "members", members, "existing", isFounded));
    }
    settings.putAll(Map.of("data", data, "trusted-network", true, "segment-bytes", "1m"));
    settings.put("serve", Map.of("listen", clientPorts.get(id - 1), "trusted-network", true));
    settings.put("status.listen", statusPorts.get(id - 1));

    var main = Replica.start(new Bank(), Settings.of(settings));
    servers.put(id, new ArrayList<>(List.of(main)));
    if (hasSecondGroup) {
      servers.get(id).add(Replica.builder(new Bank()).node(main.host().group("second")).start());
    }
  }

  private void stop(int id) {
    servers.remove(id).forEach(Replica::close);
  }

  private PaxosClient<String, Long, ?> teller() throws IOException {
    Map<String, Object> settings =
        Map.of(
            "servers", String.join(",", clientPorts),
            "trusted-network", true,
            "client", Map.of("timeout", "2m", "ttl", "5m"));
    return RemoteClient.builder(new Bank().service()).settings(Settings.of(settings)).start();
  }

  private void deposit(PaxosClient<String, Long, ?> teller) {
    assertThat(teller.exec("ann").join()).isEqualTo(++deposits);
  }

  private Stream<NodeStatus> statuses() {
    return servers.values().stream()
        .flatMap(List::stream)
        .map(it -> NodeHandle.of(it.node()).status());
  }

  private int leader() {
    List<Integer> leaders = new ArrayList<>();
    until(
        () -> {
          servers.forEach(
              (id, replicas) -> {
                if (replicas.get(0).node().details().role() == Role.LEADER) {
                  leaders.add(id);
                }
              });
          return !leaders.isEmpty();
        });
    return leaders.get(0);
  }

  /** Waits as an operator does before the next restart: until all are ready and connected. */
  private void awaitAll() {
    for (String address : statusPorts) {
      until(() -> isReady(address));
    }
    until(
        () ->
            statuses()
                .allMatch(
                    it ->
                        Details.of(it).health().isReady()
                            && it.peers().values().stream().allMatch(PeerStatus::isConnected)));
  }

  private static boolean isReady(String address) throws IOException {
    var probe =
        (HttpURLConnection) URI.create("http://" + address + "/ready").toURL().openConnection();
    try {
      return probe.getResponseCode() == 200;
    } finally {
      probe.disconnect();
    }
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(condition);
  }

  private static List<String> freeAddresses() {
    return Stream.generate(() -> "127.0.0.1:" + Loopback.freePort()).limit(3).toList();
  }
}

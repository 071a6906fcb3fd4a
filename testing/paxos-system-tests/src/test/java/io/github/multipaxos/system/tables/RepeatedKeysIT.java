package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.Depot.outcome;
import static io.github.multipaxos.system.tables.DepotCluster.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.system.tables.Shop.Audit;
import io.github.multipaxos.system.tables.Shop.Forget;
import io.github.multipaxos.system.tables.Shop.Order;
import io.github.multipaxos.system.tables.Shop.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rules SV6, SV8, SV10 and ST10 on three processes that are killed. Two have their tables on disk.
 */
@Tag("full")
class RepeatedKeysIT {

  private static final Duration DAY = Duration.ofDays(1);
  private static final String SECRET = "Rumpelstiltskin";

  @TempDir private Path directory;

  private static PaxosClient<?, ?, ?> connect(DepotCluster cluster, int id) {
    return Shop.connect(cluster.member(id).address);
  }

  private static List<CompletableFuture<Order>> place(
      PaxosClient<?, ?, ?> client, List<String> items) {
    return items.stream()
        .map(it -> client.call(new Place(it), CallOptions.defaults().withKey("key of " + it, DAY)))
        .toList();
  }

  private static List<Order> join(List<CompletableFuture<Order>> calls) {
    return calls.stream().map(CompletableFuture::join).toList();
  }

  /** Keeps more results than stay in the heap, so that the earlier changes reach the database. */
  private static void pad(PaxosClient<?, ?, ?> client, int round) {
    IntStream.range(0, 150)
        .mapToObj(
            it ->
                client.call(
                    new Place("x".repeat(4000)),
                    CallOptions.defaults().withKey("pad " + round + "/" + it, DAY)))
        .toList()
        .forEach(it -> client.call(new Forget(it.join().id())).join());
  }

  /** Kills a leader amid the calls of its client, which two other clients then repeat at once. */
  private static List<Order> orderAndKill(DepotCluster cluster, int id) throws IOException {
    List<String> items = IntStream.range(0, 200).mapToObj(it -> id + "/" + it).toList();
    cluster.member(id).takeTheLead();
    try (var first = connect(cluster, id);
        var second = connect(cluster, id % 3 + 1);
        var third = connect(cluster, (id + 1) % 3 + 1)) {
      var calls = new ArrayList<>(place(first, items.subList(0, 100)));
      calls.get(0).join();
      calls.addAll(place(first, items.subList(100, 200)));
      cluster.member(id).process.close();

      var repeats = place(second, items);
      List<Order> orders = join(place(third, items));
      IntStream.range(0, 3).forEach(round -> pad(second, round));
      cluster.member(id).restart();

      assertThat(orders).isEqualTo(join(repeats)).isEqualTo(join(calls));
      assertThat(orders).map(Order::item).isEqualTo(items);
      return orders;
    }
  }

  /** Searches the data directories and the output of all processes, which must have ended. */
  private List<String> filesWithTheSecret() throws IOException {
    List<String> found = new ArrayList<>();
    try (var files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(SECRET)) {
          found.add(directory.relativize(file).toString());
        }
      }
    }
    return found;
  }

  private List<Long> mailed() throws IOException {
    List<Long> orders = new ArrayList<>();
    try (var outputs = Files.newDirectoryStream(directory, "member-*.log")) {
      for (Path output : outputs) {
        Files.readAllLines(output).stream()
            .filter(it -> it.startsWith("MAILED "))
            .forEach(it -> orders.add(Long.valueOf(it.substring("MAILED ".length()))));
      }
    }
    return orders;
  }

  @Test
  void everyOrderIsPlacedOnceAndAnErasureLeavesNoResult() throws IOException {
    List<String> secrets = List.of(SECRET, "!" + SECRET);
    try (var cluster = new DepotCluster(directory)) {
      cluster.members.forEach(it -> it.program = Shop.class);
      cluster.member(1).store("disk");
      cluster.member(2).store("disk");
      cluster.restart();
      List<Order> orders = orderAndKill(cluster, 1);
      try (var client = connect(cluster, 1)) {
        var calls = place(client, secrets);
        assertThat(outcome(calls.get(1))).startsWith("SOLD_OUT").contains(SECRET);
        client.call(new Forget(calls.get(0).join().id())).join();
        await(() -> client.call(new Audit()).join().mails() == 0);
      }
      cluster.member(1).post("/snapshot", "");
      cluster.assertAllRun();
      cluster.members.forEach(it -> it.process.close());
      assertThat(mailed()).containsAll(orders.stream().map(Order::id).toList());
      assertThat(filesWithTheSecret()).anyMatch(it -> it.contains("snap"));

      cluster.restart();
      try (var client = connect(cluster, 2)) { // Its session keeps the result as well.
        assertThat(place(client, secrets).get(0).join().item()).isEqualTo(SECRET);
        assertThat(outcome(place(client, secrets).get(1))).contains(SECRET);
        assertThat(cluster.member(1).tableFiles())
            .anySatisfy(it -> assertThat(it).content(ISO_8859_1).contains(SECRET));
        cluster.erase();
        cluster.members.forEach(it -> it.process.close());
        assertThat(filesWithTheSecret()).isEmpty();

        cluster.restart();
        var repeats = place(client, secrets);
        assertThat(outcome(repeats.get(0))).startsWith("RESULT_LOST");
        assertThat(outcome(repeats.get(1))).startsWith("SOLD_OUT").doesNotContain(SECRET);
        assertThat(client.call(new Audit()).join().orders())
            .containsExactlyInAnyOrderElementsOf(orders);
      }
      cluster.assertAllRun();
    }
  }
}

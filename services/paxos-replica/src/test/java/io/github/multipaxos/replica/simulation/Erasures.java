package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Erases at any time, as a department of its own would, and looks for what is left (V6). */
final class Erasures {

  private static final Pattern SECRETS = Pattern.compile(Customers.SECRET + "[0-9]+;");

  private final Cluster cluster;
  private final RandomSource random;
  private final double chance;
  private boolean isHeld;

  Erasures(Cluster cluster, RandomSource random) {
    this.cluster = cluster;
    this.random = random;
    this.chance = random.pick(List.of(0.0, 0.005, 0.03));
  }

  /** A list of customers is often erased one after the other, without waiting for the answers. */
  void start() {
    cluster.every(
        Duration.ofSeconds(1),
        () -> {
          if (random.chance(chance)) {
            for (long left = random.between(1, 3); left > 0; left--) {
              cluster.driver.after(Duration.ofMillis(random.tailed(0, 3000)), this::eraseAnywhere);
            }
          }
        });
  }

  void stop() {
    isHeld = true;
  }

  private void eraseAnywhere() {
    List<Node> serving = cluster.serving();
    if (!isHeld && !serving.isEmpty()) {
      var _ = erase(random.pick(serving));
    }
  }

  CompletableFuture<Erasure> erase(Node node) {
    cluster.story.tell("the operator erases", "all old data, through " + node);

    long began = cluster.nanos();
    Set<String> deleted = cluster.answers.deletedNotes();
    deleted.removeAll(cluster.answers.notesUnderWay());
    NodeProcess process = node.process;
    CompletableFuture<Erasure> erasure = process.node().erase();
    cluster.answers.onErasure(erasure);
    return erasure.whenCompleteAsync(
        (answer, failure) -> {
          if (failure == null && process.isAlive()) {
            check(answer, deleted, began);
          }
        },
        cluster.driver);
  }

  private void check(Erasure answer, Set<String> deleted, long beganNanos) {
    cluster.story.tell(
        answer.isComplete() ? "a complete erasure" : "an incomplete erasure", answer);
    for (Node node : cluster.nodes()) {
      if (answer.erased().contains(node.nodeId())) {
        Stream.concat(
                contentOf(node.disk),
                node.isUp() && !node.isWitness
                    ? node.process.shop().oldValuesOnDisk()
                    : Stream.empty())
            .flatMap(it -> SECRETS.matcher(new String(it, StandardCharsets.ISO_8859_1)).results())
            .map(it -> it.group())
            .filter(deleted::contains)
            .findAny()
            .ifPresent(
                it -> cluster.story.violate("V6", node + " has erased, and still has " + it));
      }
      boolean isGivenUp =
          answer.remainders().stream()
              .anyMatch(
                  it ->
                      it.member().equals(node.nodeId())
                          && it.code().equals(Erasure.Remainder.UNFINISHED));
      boolean mayWait = node.isWitness && answer.erased().isEmpty();
      if (isGivenUp
          && !mayWait
          && node.isHealthySince(beganNanos)
          && cluster.hasMajoritySince(beganNanos)) {
        cluster.story.violate("V6", "erase() gives up on the healthy " + node + ": " + answer);
      }
    }
  }

  private static Stream<byte[]> contentOf(MemoryDisk disk) {
    return Stream.concat(
        disk.durableRecords().stream().flatMap(Erasures::commandsIn),
        disk.snapshots().list().stream()
            .map(it -> disk.snapshots().read(it, 0, (int) it.bytes()).orElseThrow().toArray()));
  }

  private static Stream<byte[]> commandsIn(LogRecord record) {
    Decree decree =
        record instanceof LogRecord.Voted voted
            ? voted.vote().decree()
            : record instanceof LogRecord.Learnt learnt ? learnt.decree() : null;
    return decree instanceof Decree.CommandBatch batch
        ? batch.commands().stream().map(it -> it.payload().toArray())
        : Stream.empty();
  }
}

package io.github.multipaxos.log.tool;

import static io.github.multipaxos.log.fixture.TestRecords.decree;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Recovers from every subset of the directories of a random run of Paxos, in which leaders change,
 * messages are lost, and disks damage a frame.
 */
@Tag("full")
class RecoveredPrefixTest {

  private static final ClusterId CLUSTER = new ClusterId("shop");
  private static final Set<NodeId> VOTERS = Set.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));
  private static final FileLogOptions OPTIONS =
      CheckedLog.SMALL.withSegmentBytes(1 << 15).withDurability(Durability.UNSAFE_NO_SYNC);

  @TempDir private Path directory;
  private final List<Acceptor> nodes = List.of(new Acceptor(1), new Acceptor(2), new Acceptor(3));
  private final SortedMap<Long, Decree> chosen = new TreeMap<>();

  private static final class Acceptor {
    private final NodeId id;
    private final List<LogRecord> records = new ArrayList<>();
    private final SortedMap<Long, Vote> votes = new TreeMap<>();
    private long committed;
    private boolean isDamaged;

    Acceptor(int id) {
      this.id = NodeId.of(id);
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, 12);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everySubsetGivesAPrefix(int seed) throws IOException {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    for (int round = 1, rounds = 1 + random.nextInt(3); round <= rounds; round++) {
      lead(round, random);
    }
    List<Survivor> all = new ArrayList<>();
    for (Acceptor node : nodes) {
      all.add(Survivor.in(write(node, random), progress -> {}));
    }

    for (int subset = 1; subset < 8; subset++) {
      List<Survivor> survivors = new ArrayList<>();
      int intact = 0;
      for (int i = 0; i < 3; i++) {
        if ((subset >> i & 1) == 1) {
          survivors.add(all.get(i));
          intact += nodes.get(i).isDamaged ? 0 : 1;
        }
      }
      check(survivors, intact, subset);
    }
  }

  private void check(List<Survivor> survivors, int intact, int subset) throws IOException {
    SurvivingHistory history = new SurvivingHistory(survivors);
    List<Decree> kept = recovered(history, directory.resolve("new-" + subset));
    String report = new RecoveryReport(history).text();

    assertThat(history.isComplete() || intact < 2).as(report).isTrue();
    assertThat(survivors.size() > 1 || !history.isComplete()).as(report).isTrue();
    for (long slot = 1; slot <= history.chosenThrough(); slot++) {
      assertThat(kept.get((int) slot - 1)).as(report).isEqualTo(chosen.get(slot));
    }
    if (history.isComplete()) {
      chosen.forEach((slot, it) -> assertThat(kept.get((int) (slot - 1))).as(report).isEqualTo(it));
    } else {
      assertThat(history.provedThrough() == history.chosenThrough() || survivors.size() > 1)
          .as(report)
          .isTrue();
      long next = kept.size() + 1L;
      assertThat(survivors).as(report).noneMatch(it -> it.votesAfter(0).containsKey(next));
      for (long slot = 1; slot <= history.provedThrough(); slot++) {
        Decree found = kept.get((int) slot - 1);
        assertThat(found).as(report).isEqualTo(chosen.getOrDefault(slot, found));
      }
    }
  }

  /** Lets a leader take over from a majority, and propose to whoever happens to receive it. */
  private void lead(int round, Random random) {
    List<Acceptor> reached = new ArrayList<>(nodes);
    Collections.shuffle(reached, random);
    if (random.nextBoolean()) {
      reached.remove(2);
    }
    Ballot ballot = new Ballot(round, reached.get(0).id);
    SortedMap<Long, Vote> highest = new TreeMap<>();
    for (Acceptor node : reached) {
      node.records.add(new LogRecord.Promised(ballot));
      node.votes.forEach(
          (slot, vote) ->
              highest.merge(slot, vote, (a, b) -> a.ballot().isAbove(b.ballot()) ? a : b));
    }
    long last = highest.isEmpty() ? 0 : highest.lastKey();
    for (long slot = 1; slot <= last + 4; slot++) {
      Decree fresh = slot < last ? Decree.Noop.INSTANCE : decree("value " + round + "/" + slot);
      Vote vote = new Vote(ballot, highest.containsKey(slot) ? highest.get(slot).decree() : fresh);
      propose(slot, vote, reached, random);
    }
  }

  private void propose(long slot, Vote vote, List<Acceptor> reached, Random random) {
    List<Acceptor> voters = new ArrayList<>();
    for (Acceptor node : reached) {
      if (slot > node.committed && random.nextInt(5) > 0) {
        node.records.add(new LogRecord.Voted(slot, vote));
        node.votes.put(slot, vote);
        voters.add(node);
      }
    }
    if (voters.size() >= 2) {
      chosen.put(slot, vote.decree());
    }
    for (Acceptor node : reached) {
      if (chosen.containsKey(slot) && node.committed == slot - 1 && random.nextInt(5) > 0) {
        if (!voters.contains(node)) {
          node.records.add(new LogRecord.Learnt(slot, vote.decree()));
        }
        node.records.add(new LogRecord.ChosenThrough(slot));
        node.committed = slot;
      }
    }
  }

  /** Writes each record in a frame of its own, and sometimes damages one of them. */
  private Path write(Acceptor node, Random random) throws IOException {
    Path data = directory.resolve("node-" + node.id);
    try (FileLog log = FileLog.in(data, OPTIONS)) {
      log.open(CLUSTER, node.id, VOTERS, record -> {}, (reason, cause) -> {});
      log.peers().admit(() -> {});
      for (LogRecord record : node.records) {
        CompletableFuture<Void> durable = new CompletableFuture<>();
        log.append(List.of(record), () -> durable.complete(null));
        durable.join();
      }
    }
    Path segment = data.resolve("segment-000000000001.log");
    byte[] bytes = Files.readAllBytes(segment);
    String wanted = "value 1/" + (1 + random.nextInt(10)); // the first leader has four
    int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(wanted);
    if (at >= 0) {
      bytes[at] ^= 1;
      Files.write(segment, bytes);
      node.isDamaged = true;
    }
    return data;
  }

  /** Returns the decrees that the new log has, and checks that it has none after the history. */
  private static List<Decree> recovered(SurvivingHistory history, Path target) throws IOException {
    try (OpenLog log =
        OpenLog.Setup.onDisk(target, OPTIONS)
            .open(CLUSTER, NodeId.of(4), Set.of(NodeId.of(4)), record -> {}, (why, cause) -> {})) {
      long end = new RecoveredCluster(history, progress -> {}).writeTo(log).slot();
      CompletableFuture<Void> durable = new CompletableFuture<>();
      log.append(List.of(new LogRecord.ChosenThrough(end)), () -> durable.complete(null));
      durable.join();
      assertThat(log.storedBytes(end + 1, Long.MAX_VALUE - 1)).isZero();
      return end == 0 ? List.of() : log.read(1, end, Long.MAX_VALUE);
    }
  }
}

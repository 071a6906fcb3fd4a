package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.DepotCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Coded;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.system.tables.DepotCluster.Member;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members of 8ac17231 and of this release compare their digests and results in one group. Once all
 * are upgraded, they compare their keys too.
 */
@Tag("full")
@EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".*8ac17231.*")
class KeysUpgradeIT {

  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path directory;

  /** The system property {@code bug} names the one command that a process gets wrong. */
  static final class Notes extends TableMachine<Notes.State, String, String> {
    private static final String BUG = System.getProperty("bug", "");

    record State(Table<String, Boolean> notes) {}

    @Override
    public String apply(String note, Moment at) {
      boolean isWrong = note.equals(BUG);
      if (!isWrong || !note.equals("key")) {
        state().notes().put(note, isWrong && note.equals("value"));
      }
      return isWrong && note.equals("result") ? "wrong" : "right";
    }

    @Override
    public int digestVersion() {
      return BUG.equals("key") ? 1 : 0;
    }

    public static void main(String[] settings) throws Exception {
      Depot.serve(Replica.start(new Notes(), Depot.settings(settings)));
    }
  }

  static final class Till extends TableMachine<Till.State, Till.Pay, Object> {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    record State(Table<String, Integer> paid) {}

    /** A payment is refused for the time being until the one that it names has been made. */
    record Pay(String name, Optional<String> after) implements Command<Till, Integer> {
      @Override
      public Integer applyTo(Till till, Moment at) {
        if (after.isPresent() && !till.state().paid().containsKey(after.get())) {
          throw new RefusedException("later").withCode("LATER").withRetryAfter(PAUSE);
        }
        till.state().paid().merge(name, 1, Integer::sum);
        return till.state().paid().values().stream().mapToInt(it -> it).sum();
      }
    }

    public static void main(String[] settings) throws Exception {
      Depot.serve(Replica.start(new Till(), Depot.settings(settings)));
    }
  }

  /** Sends payments of the form {@code NAME} or {@code NAME<AFTER}, each with its name as key. */
  private static List<String> pay(Member member, String... payments) {
    var options = ClientOptions.defaults().withTimeout(Duration.ofMinutes(2));
    try (var client =
        RemoteClient.builder(new Till().service()).options(options).seeds(member.address).start()) {
      return Stream.of(payments)
          .map(it -> it.split("<", 2))
          .map(it -> new Till.Pay(it[0], Stream.of(it).skip(1).findAny()))
          .map(it -> client.call(it.name(), DAY, it))
          .map(it -> it.handle((sum, e) -> e == null ? "" + sum : ((Coded) e).code()).join())
          .toList();
    }
  }

  @Test
  void keepsIdempotencyKeysInAMixedGroupAndAfterTheUpgrade() throws IOException {
    try (var cluster = new DepotCluster(directory)) {
      for (Member member : cluster.members) {
        member.program = Till.class;
        member.isEarlier = true;
      }
      cluster.member(3).isEarlier = false;
      cluster.member(3).store("disk");
      cluster.restart();
      await(() -> cluster.member(1).status().contains("uses level 11"));
      cluster.member(1).takeTheLead();
      assertThat(pay(cluster.member(1), "a", "b<c", "a<a"))
          .containsExactly("1", "LATER", "KEY_REUSED");
      cluster.member(3).takeTheLead();
      assertThat(pay(cluster.member(3), "a", "c", "b<c", "a<a"))
          .containsExactly("1", "2", "LATER", "KEY_REUSED");
      cluster.erase(); // It needs all members, after they have compared their states.
      assertThat(pay(cluster.member(3), "d")).containsExactly("3");
      cluster.assertAllRun();

      deploy(cluster.member(1), /* isEarlier= */ false, "");
      deploy(cluster.member(2), /* isEarlier= */ false, "");
      cluster.member(1).post("/members", "upgrade");
      await(() -> cluster.member(3).status().contains("uses level " + Versions.NEWEST_LEVEL));

      assertThat(pay(cluster.member(3), "a", "b<c", "d", "e<f", "f", "e<f", "e<f"))
          .containsExactly("RESULT_LOST", "LATER", "3", "LATER", "4", "5", "5");
      cluster.erase();
      cluster.member(3).restart();
      assertThat(pay(cluster.member(3), "d", "e<f", "g"))
          .containsExactly("RESULT_LOST", "RESULT_LOST", "6");
      cluster.assertAllRun();
    }
  }

  private static void deploy(Member member, boolean isEarlier, String bug) throws IOException {
    member.isEarlier = isEarlier;
    member.options.removeIf(it -> it.startsWith("-Dbug="));
    member.options.add("-Dbug=" + bug);
    member.restart();
  }

  /** Has member 3 get one command wrong, and repairs it after it has stopped. */
  private static void assertNoticed(
      DepotCluster cluster, boolean isEarlier, String bug, String part) throws IOException {
    Member canary = cluster.member(3);
    deploy(canary, isEarlier, bug);
    try (var client =
        RemoteClient.builder(new Notes().service()).seeds(cluster.member(1).address).start()) {
      cluster.member(1).takeTheLead();
      assertThat(client.exec(bug).join()).isEqualTo("right");
    }
    canary.awaitOutput("differs from that of the majority in " + part + ",");
    deploy(canary, /* isEarlier= */ false, "");
    cluster.assertAllRun();
  }

  @Test
  void comparesDigestsAndResultsInAMixedGroupAndThenKeys() throws IOException {
    try (var cluster = new DepotCluster(directory)) {
      for (Member member : cluster.members) {
        member.program = Notes.class;
        member.isEarlier = true;
      }
      cluster.restart();
      await(() -> cluster.member(1).status().contains("uses level 11"));

      assertNoticed(cluster, /* isEarlier= */ false, "value", "the digest");
      deploy(cluster.member(1), /* isEarlier= */ false, "");
      deploy(cluster.member(2), /* isEarlier= */ false, "");
      assertNoticed(cluster, /* isEarlier= */ true, "result", "the results");

      cluster.member(1).post("/members", "upgrade");
      await(() -> cluster.member(3).status().contains("uses level " + Versions.NEWEST_LEVEL));
      assertNoticed(cluster, /* isEarlier= */ false, "key", "the keys of the tables");
    }
  }
}

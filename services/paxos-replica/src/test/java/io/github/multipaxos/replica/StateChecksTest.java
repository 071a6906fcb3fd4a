package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What replicas notice of a state that differs between them, or that a restart would change. */
class StateChecksTest {

  private static final Set<String> READERS = ConcurrentHashMap.newKeySet();

  record Team(List<String> members) {
    Team {
      assertThat(members).as("a team has a member").isNotEmpty();
    }
  }

  record Watched(int number) {
    @Override
    public int number() {
      READERS.add(Thread.currentThread().getName());
      return number;
    }
  }

  record State(
      Map<String, String> texts,
      Map<String, Set<String>> sets,
      Map<String, Team> teams,
      List<Watched> watched) {
    State(Map<String, String> texts) {
      this(texts, Map.of(), Map.of(), List.of());
    }
  }

  /** Does to its state what the test says, for any command. */
  private static class Machine extends RecordMachine<State, String, Integer> {
    private final BiConsumer<State, String> change;

    Machine(Map<String, String> initial, BiConsumer<State, String> change) {
      super(new State(initial));
      this.change = change;
    }

    @Override
    public Integer apply(String command, Moment at) {
      change.accept(state(), command);
      return 0;
    }
  }

  private static Map<String, String> texts(int size) {
    Map<String, String> texts = new LinkedHashMap<>();
    for (int i = 0; i < size; i++) {
      texts.put("key " + i, "text");
    }
    return texts;
  }

  private static void moveToEnd(Map<String, String> texts, String key) {
    texts.put(key, texts.remove(key));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 1_000})
  void initialStatesInAnotherOrderAreWarnedOfBeforeAnyCommand(int size) {
    Map<String, String> other = texts(size);
    moveToEnd(other, "key 0");

    try (var cluster =
        new Replicas(3, id -> new Machine(id == 3 ? other : texts(size), (s, c) -> {}))) {
      cluster.restUntil(() -> !cluster.warnings(1).isEmpty() && !cluster.warnings(3).isEmpty());

      assertThat(cluster.warnings(1).get(0)).contains("UNSAFE_STATE", "members [3]", "Map.of");
      assertThat(cluster.warnings(3).get(0))
          .contains("UNSAFE_STATE", "the leader", "initial state");
      assertThat(cluster.warnings(2)).isEmpty();
      assertThat(cluster.failures()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 1_000})
  void threeOrdersStopNobodyAndAreWarnedOfUntilTheyAreOne(int size) {
    try (var cluster =
        new Replicas(
            3,
            id ->
                new Machine(
                    texts(size),
                    (state, command) -> {
                      if (command.equals("shuffle")) {
                        moveToEnd(state.texts(), "key " + (id - 1));
                      } else {
                        texts(3).keySet().forEach(key -> moveToEnd(state.texts(), key));
                      }
                    }))) {
      cluster.propose("shuffle");
      cluster.restUntil(
          () -> cluster.ids().stream().noneMatch(id -> cluster.warnings(id).isEmpty()));

      cluster.propose("sort");
      cluster.restUntil(
          () -> cluster.ids().stream().allMatch(id -> cluster.warnings(id).isEmpty()));

      assertThat(cluster.failures()).isEmpty();
    }
  }

  /** A member that is a slot behind does not hash the state at which the others begin to sample. */
  @Test
  void aMemberThatMissesTheFirstSampleIsComparedInAnIdleCluster() {
    try (var cluster =
        new Replicas(
            3,
            id ->
                new Machine(texts(1_000), (state, any) -> moveToEnd(state.texts(), "key " + id)))) {
      cluster.stop(3);
      cluster.propose("shuffle");
      cluster.rest();
      cluster.start(3);
      cluster.restUntil(() -> !cluster.warnings(3).isEmpty());

      assertThat(cluster.warnings(3).get(0)).contains("UNSAFE_STATE");
    }
  }

  private static void erase(Replicas cluster, int... members) {
    long before = cluster.caughtUp(1).details().appliedSlot();
    var _ = cluster.node(1).erase();
    cluster.restUntil(
        () -> {
          var details = cluster.node(1).details();
          return details.snapshotSlot() > before
              && Arrays.stream(members).noneMatch(id -> details.erasing().contains(NodeId.of(id)));
        });
  }

  /** The periodic sample is older than the last command, and the results are the same. */
  @Test
  @Tag("full")
  void anErasureWaitsForASampleThatHasTheLastCommand() {
    try (var cluster =
        new Replicas(
            3,
            id ->
                new Machine(
                    texts(40_000),
                    (state, command) ->
                        state
                            .texts()
                            .put(command, command.equals("last") && id == 3 ? "wrong" : "")))) {
      cluster.propose("first");
      cluster.propose("last");

      erase(cluster, 1, 2);

      cluster.restUntil(() -> cluster.node(3).details().failure().isPresent());
      assertThat(cluster.disk(3).snapshots().list()).isEmpty();
    }
  }

  @Test
  void anErasureEndsOnAQuietClusterWhoseMembersHaveRestoredALargeState() {
    try (var cluster =
        new Replicas(
            3, id -> new Machine(texts(1_000), (state, key) -> state.texts().put(key, "")))) {
      cluster.propose("first");
      erase(cluster, 1, 2, 3);
      cluster.ids().forEach(cluster::restartFromSnapshot);

      erase(cluster, 1, 2, 3);

      assertThat(cluster.failures()).isEmpty();
      assertThat(cluster.warnings(1)).isEmpty();
    }
  }

  @Test
  void aSoleReplicaWarnsIfItsReplayGivesAnotherOrder() {
    Map<String, String> other = texts(3);
    moveToEnd(other, "key 0");
    try (var cluster = new Replicas(1, id -> new Machine(texts(3), (s, c) -> {}))) {
      cluster.propose("nothing");
      cluster.rest();
      cluster.stop(1);
      cluster.deploy(id -> new Machine(other, (s, c) -> {}));

      cluster.start(1);

      cluster.restUntil(() -> !cluster.warnings(1).isEmpty());
      assertThat(cluster.warnings(1).get(0)).contains("another order than before the restart");
      cluster.elect(1);
      cluster.propose("nothing");
      cluster.node(1).snapshot().join();
      cluster.restUntil(() -> cluster.warnings(1).isEmpty());
      assertThat(cluster.failures()).isEmpty();
    }
  }

  @Test
  void halfAnEmojiIsStoredAndCompared() {
    String half = "done\uD83D\uDE00".substring(0, 5);
    try (var cluster =
        new Replicas(
            3,
            id ->
                new Machine(
                    Map.of(),
                    (state, command) ->
                        state
                            .texts()
                            .put(command, command.equals("differ") ? "" + (id == 3) : half)))) {
      cluster.propose("cut");
      cluster.restartFromSnapshot(2);
      cluster.rest();
      assertThat(cluster.<State>replica(2).read(State::texts).join()).containsEntry("cut", half);
      assertThat(cluster.warnings(1)).isEmpty();
      assertThatThrownBy(() -> cluster.propose(half)).hasMessageContaining("surrogate pair");

      cluster.propose("differ");

      cluster.restUntil(() -> !cluster.failures().isEmpty());
      assertThat(cluster.failures()).singleElement().asString().contains("node 3", "in the digest");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1_000})
  void aStateThatNoRestoreAcceptsWarnsAndGetsNoSnapshotUntilItIsCorrected(int size) {
    BiConsumer<State, String> change =
        (state, command) -> {
          state.teams().put("red", new Team(new ArrayList<>(List.of("ann"))));
          state.teams().get("red").members().remove(command);
        };
    try (var cluster = new Replicas(1, id -> new Machine(texts(size), change))) {
      cluster.propose("ann");
      cluster.restUntil(() -> !cluster.warnings(1).isEmpty());
      assertThat(cluster.warnings(1).get(0))
          .contains("SNAPSHOT_FAILED", "State.teams", "a team has a member", "tables");
      assertThatThrownBy(() -> cluster.node(1).snapshot().join())
          .hasMessageContaining("a team has a member");

      cluster.stop(1);
      cluster.start(1);
      cluster.elect(1);
      cluster.propose("nobody");
      cluster.node(1).snapshot().join();

      cluster.restUntil(() -> cluster.warnings(1).isEmpty());
    }
  }

  @Test
  void aSharedCollectionIsFoundAtTheEndOfALargeStateAndRememberedAfterARestore() {
    BiConsumer<State, String> change =
        (state, command) -> {
          for (int i = 0; i < 10_000 && command.equals("share"); i++) {
            state.sets().put("user " + i, new LinkedHashSet<>());
          }
          state.sets().computeIfAbsent("alias", any -> state.sets().get("user 9999"));
        };
    try (var cluster = new Replicas(1, id -> new Machine(Map.of(), change))) {
      cluster.propose("share");
      cluster.restUntil(() -> !cluster.warnings(1).isEmpty());
      assertThat(cluster.warnings(1).get(0)).contains("State.sets[*] is the same object");

      cluster.restartFromSnapshot(1);
      cluster.propose("nothing");
      cluster.rest();
      assertThat(cluster.warnings(1))
          .singleElement()
          .asString()
          .contains("restored", "State.sets[*]");

      cluster.node(1).snapshot().join();
      assertThat(cluster.warnings(1)).isEmpty();
    }
  }

  @Test
  void aLargeStateIsNeverCopiedByTheThreadThatSendsHeartbeats() {
    Set<String> appliers = ConcurrentHashMap.newKeySet();
    BiConsumer<State, String> change =
        (state, command) -> {
          appliers.add(Thread.currentThread().getName());
          // Behind so many entries, the test for a small state does not reach it.
          state.watched().add(new Watched(1));
        };
    try (var cluster = new Replicas(1, id -> new Machine(texts(1_000), change))) {
      cluster.restUntil(
          () -> {
            cluster.propose("watch");
            return appliers.stream().anyMatch(it -> it.contains("protocol"));
          });
      for (int second = 0; second < 5; second++) {
        cluster.propose("watch");
        cluster.rest();
      }

      assertThat(READERS)
          .anyMatch(it -> it.contains("apply"))
          .noneMatch(it -> it.contains("protocol"));
    }
  }

  @Test
  void aLargeStateWithADigestOfItsOwnIsCheckedOnlyAtSnapshots() {
    BiConsumer<State, String> change =
        (state, command) -> state.sets().put(command, new HashSet<>());
    try (var cluster =
        new Replicas(
            1,
            id ->
                new Machine(texts(10_000), change) {
                  @Override
                  public long digest() {
                    return state().sets().size();
                  }
                })) {
      cluster.propose("hash");
      cluster.rest();
      assertThat(cluster.warnings(1)).isEmpty();

      cluster.node(1).snapshot().join();

      assertThat(cluster.warnings(1))
          .singleElement()
          .asString()
          .contains("State.sets[*] has an order");
    }
  }
}

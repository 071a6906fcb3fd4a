package io.github.multipaxos.system.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule C7 for releases that have changed the types of their commands or of their state. */
class ChangedTypesTest {

  private static final Duration SETTLING = Duration.ofSeconds(4);

  /** Each command counts as one. */
  sealed interface Command {}

  record Place(String item) implements Command {}

  record Cancel() implements Command {}

  sealed interface Wider {
    record Place(String item) implements Wider {}

    record Cancel() implements Wider {}

    record Refund() implements Wider {}
  }

  sealed interface Required {
    record Place(String item, int quantity) implements Required {}

    record Cancel() implements Required {}
  }

  sealed interface Retyped {
    record Place(long item) implements Retyped {}

    record Cancel() implements Retyped {}
  }

  sealed interface Renamed {
    record Place(String article) implements Renamed {}

    record Cancel() implements Renamed {}
  }

  sealed interface Forgetful {
    record Place(String item) implements Forgetful {}
  }

  @RemovedComponents("Cancel")
  sealed interface Tidied {
    record Place(String item) implements Tidied {}
  }

  record State(long count, Optional<String> note) {}

  @StoredName("State")
  record Stamped(long count, Optional<String> note, @DefaultValue("0") long stamp) {}

  @StoredName("State")
  record Strict(long count, Optional<String> note, long stamp) {}

  @StoredName("State")
  record Bare(long count) {}

  @StoredName("State")
  @RemovedComponents("note")
  record Trimmed(long count) {}

  @StoredName("State")
  record Small(int count) {}

  /** The state's type of a release, and how that keeps the count. */
  record Shape<S>(Class<S> type, LongFunction<S> of, ToLongFunction<S> count) {}

  private static final Optional<String> NOTE = Optional.of("note");
  private static final Shape<State> STATE =
      new Shape<>(State.class, it -> new State(it, NOTE), State::count);
  private static final Shape<Stamped> STAMPED =
      new Shape<>(Stamped.class, it -> new Stamped(it, NOTE, it), Stamped::count);
  private static final Shape<Stamped> MOVED =
      new Shape<>(Stamped.class, it -> new Stamped(0, NOTE, it), it -> it.count + it.stamp);
  private static final Shape<Trimmed> TRIMMED =
      new Shape<>(Trimmed.class, Trimmed::new, Trimmed::count);

  private class Counter<S> implements StateMachine<Object, Long> {
    private final Shape<S> shape;
    private final CborSnapshots<S> snapshots;
    private long count;
    private int sample;

    Counter(Shape<S> shape) {
      this.shape = shape;
      this.snapshots = CborSnapshots.of(shape.type);
    }

    @Override
    public Long apply(Object command, Moment at) {
      return ++count;
    }

    @Override
    public long digest() {
      sample = isSampled ? (int) count : 0;
      return hasDigest ? count : NO_DIGEST;
    }

    @Override
    public int digestOnlyVersion() {
      return digestVersion() + sample;
    }

    @Override
    public Snapshot snapshot() {
      if (isBroken) {
        failures++;
        throw new IllegalStateException("broken");
      }
      return snapshots.capture(shape.of.apply(count));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      count = shape.count.applyAsLong(snapshots.restore(in));
    }
  }

  private final DrivenCluster<Object, Long> cluster = new DrivenCluster<>(3);
  private final Map<Integer, Counter<?>> counters = new HashMap<>();
  private final PaxosConfig.Builder config = PaxosConfig.builder().tick(Duration.ofMillis(50));
  private boolean hasDigest;
  private boolean isSampled;
  private boolean isBroken;
  private int failures;

  private void start(int id, Class<?> commands, Shape<?> state) {
    start(id, commands, new Counter<>(state));
  }

  @SuppressWarnings("unchecked") // each node gets only the commands of its release
  private void start(int id, Class<?> commands, Counter<?> counter) {
    cluster.kill(id);
    counters.put(id, counter);
    cluster.start(
        id,
        PaxosNode.builder(counter, (Codec<Object>) CborCodec.of(commands)).config(config.build()));
  }

  private void found(Class<?> commands, Shape<?> state) {
    List.of(1, 2, 3).forEach(id -> start(id, commands, state));
    cluster.advance(SETTLING);
  }

  private void deploy(Class<?> commands, Shape<?> state, int... ids) {
    for (int id : ids) {
      start(id, commands, state);
      cluster.advance(SETTLING);
    }
  }

  private long propose(int at, Object command) {
    long count = cluster.node(at).propose(command).join();
    cluster.advance(Duration.ofMillis(200));
    return count;
  }

  private Optional<String> failureOf(int id) {
    return cluster.node(id).details().failure();
  }

  private List<String> snapshotWarnings(int id) {
    return cluster.node(id).details().warnings().stream()
        .filter(it -> it.code().equals(NodeWarning.SNAPSHOT_FAILED))
        .map(NodeWarning::message)
        .toList();
  }

  static Stream<Arguments> mistakes() {
    Shape<Strict> strict = new Shape<>(Strict.class, it -> new Strict(it, NOTE, 0), Strict::count);
    Shape<Bare> bare = new Shape<>(Bare.class, Bare::new, Bare::count);
    return Stream.of(
        Arguments.of(Required.class, STATE, "Place.quantity", "@DefaultValue"),
        Arguments.of(Retyped.class, STATE, "Place.item as String", "keep the type"),
        Arguments.of(Renamed.class, STATE, "Place.item", "@StoredName(\"item\")"),
        Arguments.of(Forgetful.class, STATE, "Command.Cancel", "@RemovedComponents(\"Cancel\")"),
        Arguments.of(Command.class, strict, "Strict.stamp", "@DefaultValue"),
        Arguments.of(Command.class, bare, "State.note", "@RemovedComponents(\"note\")"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void stopsTheCanaryThatCannotReadTheOthers(
      Class<?> commands, Shape<?> state, String place, String repair) {
    found(Command.class, STATE);

    deploy(commands, state, 3);

    assertThat(failureOf(3)).get().asString().contains(place, repair, "previous release");
    assertThat(propose(1, new Place("tea"))).isEqualTo(1);
    assertThat(propose(2, new Cancel())).isEqualTo(2);
    assertThat(cluster.node(1).snapshot().join()).isPositive();
    deploy(Command.class, STATE, 3);
    assertThat(propose(3, new Cancel())).isEqualTo(3);
  }

  @Test
  void dropsACommandWhoseRemovalIsDeclared() {
    found(Command.class, STATE);

    deploy(Tidied.class, STATE, 3);

    assertThat(propose(3, new Tidied.Place("tea"))).isEqualTo(1);
    assertThatThrownBy(() -> propose(1, new Cancel())).hasMessageContaining("member 3 cannot read");
  }

  @Test
  void remembersAnEarlierReleaseAcrossASnapshot() {
    found(Command.class, STATE);
    deploy(Wider.class, STATE, 1, 2, 3);
    cluster.node(3).snapshot().join();

    deploy(Command.class, STATE, 3);

    assertThat(propose(3, new Cancel())).isEqualTo(1);
    assertThatThrownBy(() -> propose(1, new Wider.Refund()))
        .hasMessageContaining("member 3 cannot read");
  }

  @Test
  void letsAnEarlierReleaseJoinThatTheClusterHasNeverHad() {
    found(Wider.class, STAMPED);
    start(4, Command.class, STATE);
    start(5, Required.class, STATE);

    cluster.node(1).changeMembers(to -> to.addLearner(4, "memory:4")).join();
    cluster.advance(SETTLING);
    cluster.node(1).changeMembers(to -> to.addLearner(5, "memory:5")).join();
    cluster.advance(SETTLING);

    assertThat(failureOf(5)).get().asString().contains("Place.quantity");
    assertThat(propose(4, new Place("tea"))).isEqualTo(1);
  }

  @Test
  void goesOnWithThePreviousReleaseAfterAllMembersWereDeployedAtOnce() {
    found(Command.class, STATE);
    propose(1, new Cancel());

    found(Required.class, STATE);
    assertThat(Stream.of(1, 2, 3).flatMap(id -> failureOf(id).stream())).hasSizeGreaterThan(1);
    found(Command.class, STATE);

    assertThat(propose(1, new Place("tea"))).isEqualTo(2);
  }

  @Test
  void putsOffASnapshotThatAMemberCannotReadUntilTheDeploymentIsComplete() {
    found(Command.class, STATE);
    deploy(Command.class, STAMPED, 3);
    assertThat(cluster.node(3).snapshot().join()).as("the component is unused").isPositive();
    propose(1, new Cancel());

    assertThatThrownBy(() -> cluster.node(3).snapshot().join())
        .hasMessageContaining("member 1 cannot read the component Stamped.stamp");
    assertThat(snapshotWarnings(3)).singleElement().asString().contains("Stamped.stamp");
    deploy(Command.class, STAMPED, 1, 2);

    assertThat(snapshotWarnings(3)).isEmpty();
    assertThat(cluster.node(3).details().snapshotSlot())
        .isEqualTo(cluster.node(3).details().chosenSlot());
  }

  @Test
  void putsOffAWidenedNumberOnlyOnceItNoLongerFits() {
    found(Command.class, new Shape<>(Small.class, it -> new Small((int) it), Small::count));
    deploy(Command.class, new Shape<>(Bare.class, it -> new Bare(it << 30), Bare::count), 3);
    propose(1, new Cancel());
    assertThat(cluster.node(3).snapshot().join()).isPositive();

    propose(1, new Cancel());

    assertThatThrownBy(() -> cluster.node(3).snapshot().join())
        .hasMessageContaining("member 1 cannot read Bare.count as Long");
  }

  @Test
  void takesASnapshotThatWasPutOffBeforeTheLogFillsTheDisk() {
    config.snapshotBytes(20_000);
    found(Command.class, STATE);
    deploy(Command.class, STAMPED, 3);

    int commands = 0;
    while (cluster.node(3).details().snapshotSlot() == 0 && commands++ < 100) {
      propose(1, new Place("x".repeat(1000)));
    }

    assertThat(commands).isBetween(40, 80);
    assertThat(snapshotWarnings(3)).isEmpty();
    assertThatThrownBy(() -> start(3, Command.class, STATE)).hasMessageContaining("'stamp'");
  }

  /** A restored state has no sample, so it could not confirm that it may leave anything out. */
  @Test
  void putsOffASnapshotWithANewComponentIfTheDigestIsASample() {
    hasDigest = true;
    isSampled = true;
    found(Command.class, STATE);
    deploy(Command.class, STAMPED, 3);
    propose(1, new Cancel());

    assertThatThrownBy(() -> cluster.node(3).snapshot().join())
        .hasMessageContaining("member 1 cannot read the component Stamped.stamp");
  }

  @Test
  void rollsBackOverANewComponentIfTheDigestConfirmsIt() {
    hasDigest = true;
    found(Command.class, STATE);
    deploy(Command.class, STAMPED, 1, 2, 3);
    propose(1, new Cancel());
    cluster.node(3).snapshot().join();

    deploy(Command.class, STATE, 3);

    assertThat(propose(3, new Cancel())).isEqualTo(2);
    assertThat(cluster.node(1).snapshot().join()).isPositive();
  }

  @Test
  void refusesToDropAComponentIntoWhichDataHasMoved() {
    hasDigest = true;
    found(Command.class, STATE);
    deploy(Command.class, MOVED, 3);
    propose(1, new Cancel());
    cluster.node(3).snapshot().join();

    assertThatThrownBy(() -> start(3, Command.class, STATE))
        .hasMessageContainingAll("State.stamp", "another digest");
  }

  @Test
  void refusesToDropAComponentThatANewCommandMayHaveFilled() {
    hasDigest = true;
    found(Command.class, STATE);
    deploy(Wider.class, STAMPED, 1, 2, 3);
    propose(1, new Wider.Refund());
    cluster.node(3).snapshot().join();

    assertThatThrownBy(() -> start(3, Command.class, STATE)).hasMessageContaining("'stamp'");
  }

  @Test
  void neverBringsARemovedComponentBackEmpty() {
    found(Command.class, STATE);
    deploy(Command.class, TRIMMED, 3);
    assertThatThrownBy(() -> cluster.node(3).snapshot().join())
        .hasMessageContaining("member 1 still needs the component Trimmed.note");
    deploy(Command.class, TRIMMED, 1, 2);
    cluster.node(3).snapshot().join();

    assertThatThrownBy(() -> start(3, Command.class, STATE))
        .hasMessageContaining("has removed the component Trimmed.note");
  }

  @Test
  void warnsOfAFailedSnapshotAndRepeatsItAtRestWithGrowingPauses() {
    found(Command.class, STATE);
    isBroken = true;
    assertThatThrownBy(() -> cluster.node(1).snapshot().join()).hasMessageContaining("broken");

    cluster.advance(Duration.ofSeconds(35));
    assertThat(failures).isEqualTo(3);
    assertThat(snapshotWarnings(1)).singleElement().asString().contains("broken");
    assertThat(cluster.node(1).details().health().isReady()).isTrue();
    isBroken = false;
    cluster.advance(Duration.ofSeconds(40));

    assertThat(snapshotWarnings(1)).isEmpty();
    assertThat(cluster.node(1).details().snapshotSlot()).isPositive();
  }

  record Totals(Map<String, Long> totals) {}

  @Test
  void admitsAReleaseThatConvertsTheStateInRestore() {
    found(Command.class, STATE);
    propose(1, new Cancel());
    cluster.node(3).snapshot().join();
    Counter<Totals> converting =
        new Counter<>(new Shape<>(Totals.class, it -> new Totals(Map.of("all", it)), null)) {
          @Override
          public void restore(InputStream in) throws IOException {
            super.count = CborSnapshots.of(State.class).restore(in).count();
          }
        };

    start(3, Command.class, converting);
    cluster.advance(SETTLING);

    assertThat(propose(3, new Cancel())).isEqualTo(2);
  }

  record Noted(@Nullable String note) {}

  @Test
  void takesANullInACommand() {
    found(Noted.class, STATE);
    propose(1, new Noted("fragile"));

    assertThat(propose(1, new Noted(null))).isEqualTo(2);
  }

  @Test
  @SuppressWarnings("NullOptional") // the null is the subject
  void storesANullOfTheState() {
    found(Command.class, new Shape<>(State.class, it -> new State(it, null), State::count));
    propose(1, new Cancel());
    cluster.node(1).snapshot().join();
    start(1, Command.class, STATE);

    assertThat(counters.get(1).count).isEqualTo(1);
  }
}

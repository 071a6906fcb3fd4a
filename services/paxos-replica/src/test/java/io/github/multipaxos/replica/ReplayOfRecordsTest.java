package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the directories that clusters of a {@link RecordMachine} leave in special cases. */
@Tag("full")
class ReplayOfRecordsTest {

  record State(Map<Integer, Integer> squares) {}

  record Fill(int from, int count) {}

  static class Squares extends RecordMachine<State, Fill, Integer> {

    Squares() {
      super(new State(Map.of()));
    }

    @Override
    public Integer apply(Fill fill, Moment at) {
      if (fill.count() == 0) {
        throw new RefusedException("nothing to do");
      } else if (fill.count() < 0) {
        throw new IllegalStateException("a bug");
      }
      for (int key = fill.from(); key < fill.from() + fill.count(); key++) {
        state().squares().put(key, square(key));
      }
      return state().squares().size();
    }

    int square(int number) {
      return number * number;
    }
  }

  static class Doubles extends Squares {
    @Override
    int square(int number) {
      return 2 * number;
    }
  }

  private static final Fill BAD = new Fill(0, -1);

  @TempDir private Path root;

  /** Lets a command stop all members, and returns what member 1 says. */
  private static String crash(Production production) throws InterruptedException {
    production.propose(new Fill(0, 0));
    production.propose(new Fill(0, 3));
    production.propose(BAD);
    return production.member(1).awaitStop().orElseThrow();
  }

  @Test
  void namesTheCommandThatHasStoppedTheClusterAndStartsBeforeIt() throws InterruptedException {
    Path data;
    String stop;
    try (Production production = new Production(root, 3, Squares::new)) {
      stop = crash(production);
      data = production.directory(1);
    }

    var error = catchThrowableOfType(ReplayError.class, () -> TestCluster.from(data, Squares::new));

    Replay.Failure failure = error.replay().firstFailure().orElseThrow();
    assertThat(failure.command()).contains(BAD);
    assertThat(stop).contains("threw at slot " + failure.slot() + ",");
    assertThat(error).hasMessageContaining("stops this release").cause().hasMessage("a bug");
    assertThatThrownBy(error.replay()::state).hasMessageContaining("stopBefore");
    var before = ReplayOptions.defaults().stopBefore(failure.slot());
    try (var cluster = TestCluster.from(data, Squares::new, before)) {
      assertThat(cluster.read(State::squares).join()).hasSize(3);
    }
  }

  @Test
  void skipsWhatTheClusterHasSkipped() throws InterruptedException {
    Path data;
    try (Production production = new Production(root, 1, Squares::new)) {
      Matcher setting = Pattern.compile("skip-commands=(\\S+)").matcher(crash(production));
      assertThat(setting.find()).isTrue();
      production.stop(1);
      production.startWith(node -> node.skipCommands(setting.group(1)));
      production.start(1).whenReady().join();
      production.propose(new Fill(3, 2));
      production.awaitAgreement(1);
      data = production.directory(1);
    }

    try (var cluster = TestCluster.from(data, Squares::new)) {
      assertThat(cluster.replay().commands()).isEqualTo(3);
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.MATCHES);
    }
  }

  @Test
  void comparesALargeStateByItsSampleWhileItsNodeRuns() {
    try (Production production = new Production(root, 3, Squares::new)) {
      production.propose(new Fill(0, 1000));
      production.rest(Duration.ofSeconds(5));
      production.awaitAgreement(1);
      Path live = production.directory(1);

      try (var cluster = TestCluster.from(live, Squares::new)) {
        assertThat(cluster.replay().hash())
            .as("%s", cluster.replay())
            .isSameAs(Replay.Hash.MATCHES);
      }
      assertThatThrownBy(() -> TestCluster.from(live, Doubles::new))
          .hasMessageContaining("the state is not the same");
      assertThat(production.send(new Fill(1000, 1)).join()).isEqualTo(1001);
    }
  }

  @Test
  void claimsNoMatchForAHashThatIsOlderThanAllCommands() {
    Path data;
    try (Production production = new Production(root, 1, Squares::new)) {
      production.awaitAgreement(1);
      production.hold();
      production.propose(new Fill(0, 3));
      data = production.directory(1);
    }

    try (var cluster = TestCluster.from(data, Doubles::new)) {
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.NOT_COMPARED);
      assertThat(cluster.replay().toString()).contains("older than the first command");
    }
  }

  @Test
  void replaysTheDirectoryOfAWitness() throws IOException {
    Path data;
    try (Production production = new Production(root, 2, Squares::new)) {
      var witness = PaxosNode.<Object, Object>witness();
      production.placeWitness(witness, 3);
      try (PaxosNode<?, ?> node = witness.start()) {
        String address = production.addressOf(3);
        production.node(1).changeMembers(to -> to.addWitness(3, address)).join();
        production.propose(new Fill(0, 3));
        production.awaitAgreement(3);
        assertThat(node.details().members().members().get(NodeId.of(3)).isWitness()).isTrue();
      }
      data = production.directory(3);
    }

    try (var cluster = TestCluster.from(data, Squares::new)) {
      assertThat(cluster.replay().state().squares()).hasSize(3);
      assertThat(cluster.replay().hash()).isEqualTo(Replay.Hash.MATCHES);
    }
  }

  static class SecondVersion extends Squares {
    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  @Test
  void refusesAReleaseThatIsOlderThanTheCommandVersion() {
    Path data;
    try (Production production = new Production(root, 1, SecondVersion::new)) {
      production.node(1).changeMembers(MembershipEdit::upgrade).join();
      data = production.directory(1);
    }

    assertThatThrownBy(() -> TestCluster.from(data, Squares::new))
        .hasMessageContainingAll("cannot read the data", "upgraded to version 2");
  }

  /** Has added a check to the constructor of a command. */
  static class Strict extends RecordMachine<State, Strict.Small, Integer> {
    @StoredName("Fill")
    record Small(int from, int count) {
      Small {
        if (count > 2) {
          throw new IllegalArgumentException("too many");
        }
      }
    }

    Strict() {
      super(new State(Map.of()));
    }

    @Override
    public Integer apply(Small fill, Moment at) {
      return 0;
    }
  }

  @Test
  void namesTheSlotOfACommandThatItsConstructorRejects() {
    long slot;
    Path data;
    try (Production production = new Production(root, 1, Squares::new)) {
      production.propose(new Fill(0, 3));
      slot = production.caughtUp(1).details().appliedSlot();
      data = production.directory(1);
    }

    assertThatThrownBy(() -> TestCluster.from(data, Strict::new))
        .hasMessageContainingAll("cannot read the data", "at slot " + slot + ",", "too many");
  }

  @Test
  void letsNoTimePassAtABreakpoint() throws InterruptedException {
    Path backup = root.resolve("squares.backup");
    try (Production production = new Production(root, 1, Squares::new)) {
      production.node(1).backup(backup).join();
    }
    CountDownLatch resumed = new CountDownLatch(1);
    Supplier<Squares> debugged =
        () ->
            new Squares() {
              @Override
              int square(int number) {
                try {
                  resumed.await();
                } catch (InterruptedException e) {
                  throw new IllegalStateException(e);
                }
                return super.square(number);
              }
            };

    try (var cluster = TestCluster.from(backup, debugged)) {
      cluster.read(State::squares).join();
      var ballot = cluster.replica(1).node().details().ballot();
      var result = cluster.replica(1).propose(new Fill(0, 1), Duration.ofSeconds(2));
      Thread.sleep(3000); // the pause is the subject of the test
      resumed.countDown();

      assertThat(result.join()).isEqualTo(1);
      assertThat(cluster.replica(1).node().details().ballot()).isEqualTo(ballot);
    }
  }
}

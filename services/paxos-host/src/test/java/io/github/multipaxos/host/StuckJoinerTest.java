package io.github.multipaxos.host;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.testkit.simulation.engine.DrivenNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A fleet of three hosts grows, and host 4 cannot catch up (rules F5, K5 and M8). */
@Tag("full")
class StuckJoinerTest {

  private static final int STATE_BYTES = 1_200_000;
  private static final long SMALL_VOLUME = 700_000;

  enum Trouble {
    SMALL_VOLUME("cannot store the snapshot"),
    FULL_IN_THE_SNAPSHOT("cannot store the snapshot"),
    FULL_IN_THE_LOG("cannot store its log");

    final String cause;

    Trouble(String cause) {
      this.cause = cause;
    }
  }

  @TempDir private Path root;
  private VirtualFleet fleet;
  private final Map<Integer, PaxosNode<String, Integer>> nodes = new HashMap<>();
  private final List<Integer> restores = new ArrayList<>();

  private final class Text implements StateMachine<String, Integer> {
    private final int host;
    private String text = "";

    Text(int host) {
      this.host = host;
    }

    @Override
    public Integer apply(String command, Moment at) {
      text += command;
      return text.length();
    }

    @Override
    public Snapshot snapshot() {
      String copy = text;
      return out -> out.write(copy.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      restores.add(host);
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @AfterEach
  void stop() {
    fleet.close();
  }

  private void start(int id) throws IOException {
    fleet.startPod(id, List.of());
    var builder = PaxosNode.builder(new Text(id), Codec.strings());
    fleet.host(id).group("main").accept(builder);
    nodes.put(id, builder.start());
  }

  private void found(boolean compacts) throws IOException {
    fleet = new VirtualFleet(root, 3, "main");
    fleet.settings.add("batch-bytes=32k");
    for (int id : fleet.pods()) {
      start(id);
    }
    fleet.complete();
    for (int half = 0; half < 2; half++) {
      for (int i = 0; i < 30; i++) {
        fleet.join(nodes.get(1).propose("x".repeat(STATE_BYTES / 60)));
      }
      fleet.pass(ofSeconds(1));
      if (compacts) {
        nodes.values().forEach(it -> fleet.join(it.snapshot()));
      }
    }
  }

  private void grow(int size, Trouble trouble) throws IOException {
    found(trouble != Trouble.FULL_IN_THE_LOG);
    fleet.resize(size);
    if (trouble != Trouble.FULL_IN_THE_SNAPSHOT) {
      fleet.capacities.put(4, SMALL_VOLUME);
    }
    start(4);
    if (trouble == Trouble.FULL_IN_THE_SNAPSHOT) {
      fleet.driver.await(() -> status(4).transfer().filter(it -> it.bytes() > 100_000).isPresent());
      fleet.capacities.put(4, SMALL_VOLUME);
    }
    fleet.pass(ofSeconds(20));
    assertThat(status(1).members().all(Kind.JOINING)).containsExactly(NodeId.of(4));
  }

  private DrivenNode growWithHeldRestore(int size) throws IOException {
    found(true);
    fleet.resize(size);
    start(4);
    DrivenNode joiner = fleet.platformAt(fleet.address(4)).last();
    joiner.holdStateMachine(true);
    fleet.pass(ofSeconds(20));
    return joiner;
  }

  private NodeStatus status(int id) {
    return NodeHandle.of(nodes.get(id)).status();
  }

  private String warningsOfLeader() {
    return fleet.reasons(PaxosHost.hostOf(status(1).leader().orElseThrow()));
  }

  private void assertReplacesThird() throws IOException {
    fleet.detach(3);
    start(3);

    assertThat(fleet.holdsWithin(ofSeconds(15), () -> fleet.isReady(3)))
        .as(fleet::describe)
        .isTrue();
    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 10_003);
    assertThat(status(1).members().all(Kind.JOINING)).containsExactly(NodeId.of(4));
  }

  @ParameterizedTest
  @EnumSource
  void aLostVoterIsReplacedAtOnce(Trouble trouble) throws IOException {
    grow(4, trouble);
    assertReplacesThird();

    fleet.crash(2); // the replacement is a spare voter
    fleet.pass(ofSeconds(10));
    assertThat(fleet.join(nodes.get(3).propose("y"))).isEqualTo(STATE_BYTES + 1);
    assertThat(warningsOfLeader()).contains("member 4, which " + trouble.cause);

    start(2);
    fleet.capacities.clear();
    fleet.complete();
    assertThat(fleet.voters(4, "main")).containsExactly(1, 2, 4, 10_003);
  }

  @ParameterizedTest
  @EnumSource
  void anotherNewHostNamesTheCauseAndWaitsForTwoMinutes(Trouble trouble) throws IOException {
    grow(5, trouble);
    start(5);
    fleet.pass(ofSeconds(20));

    String cause = "waits for member 4, which " + trouble.cause;
    // A member whose log is full cannot note a new peer, so only its earlier ones hear it.
    String heard = trouble == Trouble.FULL_IN_THE_LOG ? "member 4, which says nothing" : cause;
    assertThat(fleet.reasons(5)).contains("has caught up", heard).doesNotContain("catches up");
    assertThat(warningsOfLeader()).contains("member 5 has caught up", cause);
    assertThat(fleet.holdsWithin(ofSeconds(110), () -> fleet.isReady(5))).isTrue();
  }

  @Test
  void aRestoreOfTenMinutesDelaysNoReplacement() throws IOException {
    DrivenNode joiner = growWithHeldRestore(4);
    assertReplacesThird();
    fleet.pass(ofMinutes(10));

    joiner.holdStateMachine(false);
    fleet.complete();

    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 4, 10_003);
    assertThat(restores).containsOnlyOnce(4);
  }

  @Test
  void aRestoreOfTenMinutesIsNotWithdrawnForAnotherNewHost() throws IOException {
    DrivenNode joiner = growWithHeldRestore(5);
    start(5);
    fleet.pass(ofMinutes(10));
    assertThat(fleet.reasons(5)).contains("waits for member 4, which restores a snapshot");
    assertThat(warningsOfLeader()).contains("waits for member 4, which restores a snapshot");

    joiner.holdStateMachine(false);
    fleet.complete();

    assertThat(fleet.voters(1, "main")).containsExactly(1, 2, 3, 4, 5);
    assertThat(restores).containsOnlyOnce(4);
  }
}

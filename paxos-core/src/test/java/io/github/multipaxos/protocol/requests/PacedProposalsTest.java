package io.github.multipaxos.protocol.requests;

import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.WantedMembers;
import io.github.multipaxos.protocol.QuietCluster;
import io.github.multipaxos.protocol.Samples;
import io.github.multipaxos.protocol.Solo;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the limit of rule C11 holds back at the leader, and what passes it. */
class PacedProposalsTest {

  private final QuietCluster cluster = new QuietCluster(3);
  private final Solo leader = cluster.node(1);

  @BeforeEach
  void elect() {
    cluster.elect(1);
  }

  private void offer(int origin, int commands) {
    IntStream.rangeClosed(1, commands)
        .forEach(it -> cluster.node(origin).step(new Event.Proposed(command(origin, it), 1000)));
    cluster.stabilize();
  }

  private static Event ordinary(Command command) {
    return new Event.Proposed(command, 1000);
  }

  private static Event urgent(Command command) {
    return new Event.Proposed(CommandList.copyOf(List.of(command)), 1000, true);
  }

  /** Proposes five commands in one step, of which the second and the fourth are urgent. */
  private void offerMixed(int origin) {
    cluster
        .node(origin)
        .step(
            ordinary(command(origin, 1)),
            urgent(command(origin, 2)),
            ordinary(command(origin, 3)),
            urgent(command(origin, 4)),
            ordinary(command(origin, 5)));
    cluster.stabilize();
  }

  private static List<Command> commands(int origin, int... sequences) {
    return IntStream.of(sequences).mapToObj(it -> command(origin, it)).toList();
  }

  private List<Command> chosen() {
    return leader.chosen.stream()
        .filter(it -> it.decree() instanceof Decree.CommandBatch)
        .flatMap(it -> Samples.commands(it.decree()).stream())
        .toList();
  }

  @Test
  void sharesAFractionalLimitBetweenOwnAndForwardedCommands() {
    leader.step(new Event.Pace(0.5));
    offer(1, 6);
    offer(2, 6);

    cluster.ticks(12);

    assertThat(chosen()).hasSize(6).filteredOn(it -> it.id().origin().equals(NODE_2)).hasSize(3);
    leader.step(Event.Pace.UNLIMITED);
    cluster.stabilize();
    assertThat(chosen()).hasSize(12);
  }

  @Test
  void savesUpNoBurstWhileIdle() {
    leader.step(new Event.Pace(1));
    cluster.ticks(100);

    offer(1, 20);

    assertThat(chosen()).hasSize(6);
  }

  @Test
  void theLibrarysOwnCommandPassesThoseThatWait() {
    leader.step(new Event.Pace(0));
    offer(2, 3);
    Command note = new Command(new CommandId(NODE_2, Long.MIN_VALUE, 1), Bytes.EMPTY);

    leader.receive(2, new Forward(leader.core.leader(), List.of(note)));
    cluster.stabilize();

    assertThat(chosen()).containsExactly(note);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void urgentCommandsPassThoseThatWaitAndEachKindKeepsItsOrder(int origin) {
    leader.step(new Event.Pace(0));

    offerMixed(origin);

    assertThat(chosen()).isEqualTo(commands(origin, 2, 4));
    leader.step(new Event.Pace(1));
    cluster.ticks(5);
    assertThat(chosen()).isEqualTo(commands(origin, 2, 4, 1, 3, 5));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void urgentCommandsKeepTheirPlacesWithoutALimit(int origin) {
    offerMixed(origin);

    assertThat(chosen()).isEqualTo(commands(origin, 1, 2, 3, 4, 5));
  }

  @Test
  void aForwardRepeatsTheIdsOfItsUrgentCommandsWithoutPayloads() {
    cluster.node(2).step(urgent(command(2, 1)), ordinary(command(2, 2)));
    cluster.stabilize();

    assertThat(cluster.delivered.stream().map(QuietCluster.Packet::message))
        .filteredOn(Forward.class::isInstance)
        .flatMap(it -> ((Forward) it).commands())
        .containsExactly(
            command(2, 1), command(2, 2), new Command(command(2, 1).id(), Bytes.EMPTY));
  }

  @Test
  void aRetransmittedCommandIsStillUrgent() {
    leader.step(new Event.Pace(0));
    cluster.cut(2, 1);
    offerMixed(2);
    assertThat(chosen()).isEmpty();

    cluster.heal();
    cluster.ticks(Samples.ELECTION_TICKS);

    assertThat(chosen()).isEqualTo(commands(2, 2, 4));
  }

  @Test
  void anUrgentCommandPassesAFullWindowOfItsOrigin() {
    Command filling = command(2, 1, (int) Samples.LIMITS.windowBytes());
    cluster.node(2).step(ordinary(filling), ordinary(command(2, 2)));

    Effects effects = cluster.node(2).step(urgent(command(2, 3)));

    assertThat(effects.messages())
        .flatMap(it -> ((Forward) it.message()).commands())
        .extracting(it -> it.id().sequence())
        .containsExactly(3L, 3L);
  }

  @Test
  void anUrgentCommandPassesAFullBacklog() {
    leader.step(new Event.Pace(0));
    offer(2, 20);

    cluster.node(2).step(urgent(command(2, 21)));
    cluster.stabilize();

    assertThat(chosen()).containsExactly(command(2, 21));
  }

  @Test
  void noCommandOvertakesAnUrgentOneThatNeedsTheNextBatch() {
    leader.step(new Event.Pace(1));
    cluster.ticks(5);
    Command large = command(1, 2, Samples.BATCH_BYTES);

    leader.step(urgent(command(1, 1)), urgent(large), ordinary(command(1, 3)));
    cluster.stabilize();

    assertThat(chosen()).containsExactly(command(1, 1), large, command(1, 3));
  }

  @ParameterizedTest
  @CsvSource({"0, 80", "1, 60", "10, 20"})
  void urgentCommandsTakeOnlyThePartOfTheLimitAboveTheFloor(int urgentPerTick, int others) {
    leader.step(new Event.Pace(4, 1));
    offer(1, 100);

    int sequence = 100;
    for (int tick = 0; tick < 20; tick++) {
      for (int i = 0; i < urgentPerTick; i++) {
        leader.step(urgent(command(1, ++sequence)));
        cluster.stabilize();
      }
      cluster.ticks(1);
    }

    assertThat(chosen()).hasSize(20 * urgentPerTick + others);
  }

  @Test
  void holdsUpNoHeartbeatStopSignOrBarrierAndOutlivesTheEpoch() {
    leader.step(new Event.Pace(0));
    offer(2, 3);
    cluster.ticks(5 * Samples.ELECTION_TICKS);
    long before = leader.core.chosenThrough();

    ClusterConfiguration now = leader.core.configuration();
    SortedMap<NodeId, ConfiguredMember> next = new TreeMap<>(now.members());
    next.remove(Samples.NODE_3);
    leader.request(now.towards(new WantedMembers(next), new CommandId(Samples.NODE_1, 1, 1)));
    cluster.ticks(Samples.ELECTION_TICKS);

    assertThat(cluster.leaders()).containsExactly(1);
    assertThat(leader.core.configuration().epoch()).isOne();
    assertThat(leader.core.chosenThrough()).as("the stop sign and a barrier").isEqualTo(before + 2);
    assertThat(chosen()).isEmpty();
  }
}

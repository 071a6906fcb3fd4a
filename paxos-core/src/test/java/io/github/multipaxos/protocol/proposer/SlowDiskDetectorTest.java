package io.github.multipaxos.protocol.proposer;

import static io.github.multipaxos.protocol.Samples.ELECTION_TICKS;
import static io.github.multipaxos.protocol.Samples.NODE_1;
import static io.github.multipaxos.protocol.Samples.NODE_2;
import static io.github.multipaxos.protocol.Samples.NODE_3;
import static io.github.multipaxos.protocol.Samples.config;
import static io.github.multipaxos.protocol.Samples.members;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule E6. */
class SlowDiskDetectorTest {

  private final SlowDiskDetector disk = new SlowDiskDetector(config(1, 3));
  private long slot;
  private long tick;

  /** Runs one slot in which the own vote and the votes of the others take the given times. */
  private List<NodeId> round(long ownTicks, long othersTicks) {
    slot++;
    disk.onProposed(slot, tick);
    disk.onVote(NODE_2, slot, tick);
    disk.onVote(NODE_3, slot, tick + othersTicks);
    List<NodeId> way = disk.onVote(NODE_1, slot, tick + ownTicks);
    tick += ownTicks;
    return way;
  }

  @Test
  void namesTheFirstVoterWhenTheOwnDiskIsMuchSlowerManyTimesInARow() {
    for (int i = 1; i < 20; i++) {
      assertThat(round(4, 0)).isEmpty();
    }

    assertThat(round(4, 0)).containsExactly(NODE_2, NODE_3);
    assertThat(round(4, 0)).isEmpty();
  }

  @Test
  void namesNoNodeWhenTheOwnDiskIsALittleSlower() {
    for (int i = 0; i < 100; i++) {
      assertThat(round(6, 1)).isEmpty();
    }
  }

  @Test
  void resetsItsCountWhenTheOwnVoteIsInTime() {
    for (int i = 0; i < 100; i++) {
      assertThat(i % 19 == 18 ? round(1, 1) : round(8, 1)).isEmpty();
    }
  }

  @Test
  void namesANodeAtOnceWhenTheOwnDiskHangs() {
    disk.onProposed(1, 0);
    disk.onVote(NODE_3, 1, 1);
    disk.onVote(NODE_2, 1, 2);
    assertThat(disk.onTick(ELECTION_TICKS - 1)).isEmpty();

    assertThat(disk.onTick(ELECTION_TICKS)).containsExactly(NODE_3, NODE_2);
  }

  /** Nodes 2 and 3 can go on without this disk, but a new leader would need its promise. */
  @Test
  void namesNoNodeIfTheOthersCannotElectOne() {
    SlowDiskDetector needed = new SlowDiskDetector(config(1, members(3, 3, 1)));
    needed.onProposed(1, 0);
    needed.onVote(NODE_2, 1, 1);
    needed.onVote(NODE_3, 1, 1);

    assertThat(needed.onTick(ELECTION_TICKS)).isEmpty();
  }

  @Test
  void namesNoNodeWhileTheOthersAreNoFaster() {
    disk.onProposed(1, 0);
    disk.onVote(NODE_3, 1, 1); // one vote is not a quorum without this node

    assertThat(disk.onTick(10L * ELECTION_TICKS)).isEmpty();
  }

  @Test
  void followsOneSlotAtATime() {
    disk.onProposed(1, 0);
    disk.onProposed(2, 0);
    disk.onVote(NODE_2, 2, 0);
    disk.onVote(NODE_3, 2, 0);

    assertThat(disk.onVote(NODE_1, 2, 100)).isEmpty();
    assertThat(disk.onVote(NODE_1, 1, 100)).isEmpty();
  }
}

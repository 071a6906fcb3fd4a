package io.github.multipaxos.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.hash.AppliedResults;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which differences between replicas their state hashes reveal (rule L10). */
class DivergenceTest {

  private static final int SPAN = AppliedResults.SPAN_SLOTS;

  /** Adds up the lengths of its commands, plus one for each command. */
  private static class Total implements StateMachine<String, Object> {
    private final int extra;
    private long total;

    Total(int extra) {
      this.extra = extra;
    }

    @Override
    public Object apply(String command, Moment at) {
      total += command.length() + extra;
      return total;
    }

    @Override
    public Snapshot snapshot() {
      long now = total;
      return out -> new DataOutputStream(out).writeLong(now);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = new DataInputStream(in).readLong();
    }
  }

  /** A later release, which returns words. */
  private static final class Wordy extends Total {
    private final int version;

    Wordy(int version) {
      super(0);
      this.version = version;
    }

    @Override
    public Object apply(String command, Moment at) {
      return "total " + super.apply(command, at);
    }

    @Override
    public int digestVersion() {
      return version;
    }
  }

  /** A later release, which has a digest. */
  private static final class Digesting extends Total {
    Digesting() {
      super(0);
    }

    @Override
    public long digest() {
      return 17;
    }
  }

  private record Named(Set<String> names) implements Codec<String> {
    @Override
    public byte[] encode(String command) {
      return Codec.strings().encode(command);
    }

    @Override
    public String decode(ByteBuffer bytes) {
      return Codec.strings().decode(bytes);
    }
  }

  private static StateHash firstHash(StateMachine<String, Object> machine, String... names)
      throws StateMachineFailure {
    return applyThrough(
        64, Pages.stateOf(Pages.settings("1=a:1", machine, new Named(Set.of(names)))));
  }

  private static ReplicatedState<String, Object> state(StateMachine<String, Object> machine) {
    return Pages.stateOf(Pages.settings("1=a:1", machine));
  }

  /** Applies a command in each slot up to this one and returns the last hash. */
  private static StateHash applyThrough(long slot, ReplicatedState<String, Object> state)
      throws StateMachineFailure {
    StateHash last = StateHash.NONE;
    while (state.slot() < slot) {
      long next = state.slot() + 1;
      Command command = new Command(new CommandId(NodeId.of(1), 1, next), Bytes.utf8("x"));
      state.apply(next, new Decree.CommandBatch(0, 0, List.of(command)), noClients());
      last = state.hashed().orElse(last);
    }
    return last;
  }

  private static Outcomes<Object> noClients() {
    return new Outcomes<>() {
      @Override
      public void applied(CommandRun run, int index, Object result) {}

      @Override
      public void skipped(CommandRun run, int index) {}
    };
  }

  /** Restarts a replica from a snapshot of its own, with this release of the application. */
  private static ReplicatedState<String, Object> restarted(
      ReplicatedState<String, Object> state, StateMachine<String, Object> release)
      throws IOException, StateMachineFailure {
    ReplicatedState<String, Object> restarted = state(release);
    restarted.restore(new ByteArrayInputStream(CheckpointTest.written(state.capture())));
    return restarted;
  }

  @Test
  void showsInTheResultsOfAStateMachineWithoutADigest() throws Exception {
    StateHash one = applyThrough(64, state(new Total(0)));
    StateHash same = applyThrough(64, state(new Total(0)));
    StateHash other = applyThrough(64, state(new Total(1)));

    assertThat(same).isEqualTo(one);
    assertThat(other.contradicts(one)).isTrue();
  }

  @Test
  void showsBelowLevel7OnlyBetweenReplicasWhoseCodecsHaveTheSameNames() throws Exception {
    StateHash upgraded = firstHash(new Total(1), "order", "note");

    assertThat(upgraded.contradicts(firstHash(new Total(0), "order"))).isFalse();
    assertThat(upgraded.contradicts(firstHash(new Total(0), "order", "note"))).isTrue();
  }

  /** The hash of the results starts over after that slot, but not before it was compared. */
  @Test
  void showsInTheLastResultOfASpan() throws Exception {
    StateMachine<String, Object> wrongOnce =
        new Total(0) {
          @Override
          public Object apply(String command, Moment at) {
            Object right = super.apply(command, at);
            return at.slot() == SPAN ? "wrong" : right;
          }
        };

    StateHash other = applyThrough(SPAN, state(wrongOnce));

    assertThat(other.contradicts(applyThrough(SPAN, state(new Total(0))))).isTrue();
  }

  @Test
  void staysVisibleAfterARestartFromASnapshot() throws Exception {
    ReplicatedState<String, Object> state = state(new Total(0));
    applyThrough(70, state);

    StateHash restarted = applyThrough(128, restarted(state, new Total(0)));

    assertThat(restarted).isEqualTo(applyThrough(128, state(new Total(0))));
    assertThat(restarted.contradicts(applyThrough(128, state(new Total(1))))).isTrue();
  }

  @Test
  void isNotSeenInTheFirstReplicaThatHasADigest() throws Exception {
    StateHash before = applyThrough(64, state(new Total(0)));
    StateHash after = applyThrough(64, state(new Digesting()));

    assertThat(after.contradicts(before)).isFalse();
    assertThat(after.hash()).isNotEqualTo(before.hash());
  }

  @Test
  void isNotSeenInAReleaseWithOtherResultsOfAnotherVersion() throws Exception {
    StateHash before = applyThrough(64, state(new Total(0)));

    assertThat(applyThrough(64, state(new Wordy(1))).contradicts(before)).isFalse();
    assertThat(applyThrough(64, state(new Wordy(0))).contradicts(before)).isTrue();
  }

  /** The same for this library: a release that hashes results differently has a higher version. */
  @Test
  void isNotSeenInAReleaseThatHashesResultsInAnotherWay() {
    AppliedResults before = new AppliedResults(0, -1, false);
    AppliedResults after = new AppliedResults(1, -1, false);
    before.add("red");

    after.reset(before.mark());

    assertThat(after.version()).isNotEqualTo(before.version());
    assertThat(after.isComplete()).isFalse();
    after.begin(SPAN + 1);
    assertThat(after.isComplete()).isTrue();
  }

  /** The replicas applied the earlier slots with different releases, but their states are equal. */
  @Test
  void isNotSeenInReplicasThatWereUpgradedAtDifferentSlots() throws Exception {
    ReplicatedState<String, Object> early = state(new Total(0));
    applyThrough(70, early);
    early = restarted(early, new Wordy(1));
    ReplicatedState<String, Object> late = state(new Total(0));
    applyThrough(200, late);
    late = restarted(late, new Wordy(1));
    ReplicatedState<String, Object> always = state(new Wordy(1));

    for (long slot = 256; slot <= SPAN + 64; slot += 64) {
      StateHash hash = applyThrough(slot, early);
      assertThat(applyThrough(slot, late)).isEqualTo(hash);
      assertThat(applyThrough(slot, always).contradicts(hash)).isFalse();
    }
    assertThat(applyThrough(SPAN + 128, always)).isEqualTo(applyThrough(SPAN + 128, early));
  }
}

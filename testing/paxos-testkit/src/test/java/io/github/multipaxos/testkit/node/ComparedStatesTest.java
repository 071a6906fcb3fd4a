package io.github.multipaxos.testkit.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** Deploys a release with one more command, which also differs in other ways (rule L10). */
class ComparedStatesTest {

  private static final Duration QUIET = Duration.ofSeconds(4);

  private record Receipt(long total) {}

  private record NotedReceipt(long total, Optional<String> note) {}

  private record Named(Set<String> names) implements Codec<Long> {
    @Override
    public byte[] encode(Long command) {
      return Arrays.copyOf(Codec.longs().encode(command), command == 0 ? 500_000 : Long.BYTES);
    }

    @Override
    public Long decode(ByteBuffer bytes) {
      return Codec.longs().decode(bytes.slice(bytes.position(), Long.BYTES));
    }
  }

  private static class Till<R> implements StateMachine<Long, R> {
    private final LongFunction<R> result;
    private long fee;
    private boolean hasDigest = true;
    private int version;
    private long total;

    Till(LongFunction<R> result) {
      this.result = result;
    }

    @Override
    public R apply(Long amount, Moment at) {
      total += amount - fee;
      return result.apply(total);
    }

    @Override
    public long digest() {
      return hasDigest ? total : NO_DIGEST;
    }

    @Override
    public int digestVersion() {
      return version;
    }

    @Override
    public Snapshot snapshot() {
      long captured = total;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = new DataInputStream(in).readLong();
    }
  }

  private final DrivenCluster<Long, Object> cluster = new DrivenCluster<>(3);

  private static Till<Receipt> first() {
    return new Till<Receipt>(Receipt::new) {};
  }

  private static Till<NotedReceipt> noted() {
    return new Till<NotedReceipt>(total -> new NotedReceipt(total, Optional.of("thanks"))) {};
  }

  @SuppressWarnings("unchecked") // the releases differ in their results
  private void start(int id, Till<?> till, String... names) {
    cluster.kill(id);
    cluster.start(id, PaxosNode.builder((Till<Object>) till, new Named(Set.of(names))));
  }

  private void found(boolean hasDigest) {
    for (int id = 1; id <= 3; id++) {
      Till<?> till = first();
      till.hasDigest = hasDigest;
      start(id, till, "pay");
    }
    cluster.driver().elect(1);
    pay(5);
    cluster.advance(QUIET);
  }

  private void deploy(int id, Till<?> till) {
    start(id, till, "pay", "close");
  }

  private void pay(int times) {
    for (int i = 0; i < times; i++) {
      cluster.node(1).propose(10L).join();
    }
  }

  private String failure(int id) {
    return cluster.node(id).details().failure().orElse("");
  }

  private List<String> warnings(int id) {
    return cluster.node(id).details().warnings().stream()
        .filter(it -> it.code().equals(NodeWarning.NOT_COMPARED))
        .map(NodeWarning::message)
        .toList();
  }

  @Test
  void stopsAReleaseThatRewritesThePastOnAllMembersAtOnce() {
    found(true);
    List.of(1, 2, 3).forEach(cluster::kill);

    for (int id = 1; id <= 3; id++) {
      Till<?> till = first();
      till.fee = 1;
      deploy(id, till);
    }
    cluster.advance(QUIET);

    assertThat(List.of(1, 2, 3)).allMatch(id -> failure(id).contains("gives another state"));
    List.of(1, 2, 3).forEach(id -> deploy(id, first()));
    assertThat(cluster.node(1).propose(1L).join()).isEqualTo(new Receipt(51));
  }

  /** Each start draws anew how early its snapshot comes, so one may be due in the replay. */
  @Test
  @SuppressWarnings("unchecked") // as in start
  void takesNoSnapshotOfAReplayThatIsNotCheckedYet() {
    found(true);
    for (int i = 0; i < 12; i++) {
      cluster.node(1).propose(0L).join(); // large, so that the log is read in several parts
    }
    cluster.advance(QUIET);
    List.of(1, 2, 3).forEach(cluster::kill);

    for (int id = 1; id <= 3; id++) {
      Till<?> till = first();
      till.fee = 1;
      cluster.start(
          id,
          PaxosNode.builder((Till<Object>) till, new Named(Set.of("pay")))
              .config(PaxosConfig.builder().snapshotBytes(1 << 19).build()));
    }
    cluster.advance(QUIET);

    assertThat(List.of(1, 2, 3)).allMatch(id -> failure(id).contains("gives another state"));
    List.of(1, 2, 3).forEach(id -> deploy(id, first()));
    cluster.advance(QUIET);
    assertThat(failure(1) + failure(2) + failure(3)).isEmpty();
    assertThat(cluster.node(1).propose(1L).join()).isEqualTo(new Receipt(51));
  }

  @Test
  void stopsACanaryThatReplaysDifferentlyBeforeItIsReady() {
    found(true);
    cluster.cutPower(3); // which loses the hash that it has stored
    Till<?> canary = noted();
    canary.fee = 1;

    deploy(3, canary);

    CompletableFuture<Void> ready = cluster.node(3).whenReady();
    assertThatThrownBy(() -> cluster.advance(QUIET))
        .hasMessageContaining("differs from that of the majority in the digest,");
    cluster.advance(QUIET);
    assertThat(ready).isCompletedExceptionally();
    pay(1);
  }

  @Test
  void comparesTheResultsOfAMachineWithoutADigest() {
    found(false);
    cluster.node(3).snapshot().join();
    Till<?> canary = first();
    canary.fee = 1;
    canary.hasDigest = false;
    deploy(3, canary);
    cluster.node(3).whenReady().join();
    cluster.advance(QUIET);
    assertThat(warnings(3)).isEmpty();

    assertThatThrownBy(
            () -> {
              pay(1);
              cluster.advance(QUIET);
            })
        .isInstanceOf(SafetyViolation.class);

    assertThat(failure(3)).contains("differs from that of the majority in the results,");
    pay(1);
  }

  @Test
  void comparesAClusterThatIsNeitherBusyNorAtRest() {
    found(true);
    cluster.node(3).snapshot().join();
    Till<?> canary = first();
    deploy(3, canary);
    cluster.node(3).whenReady().join();
    pay(10);

    canary.fee = 1;
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 8; i++) {
                pay(1);
                cluster.advance(Duration.ofMillis(400));
              }
            })
        .isInstanceOf(SafetyViolation.class);

    assertThat(failure(3)).contains("differs from that of the majority");
  }

  @Test
  void stopsOnlyTheCanaryIfAnotherMemberCannotCompareResults() {
    found(true);
    deploy(3, noted());
    cluster.advance(QUIET);
    cluster.node(3).snapshot().join();
    deploy(3, first());
    cluster.node(2).snapshot().join();
    Till<?> canary = first();
    canary.fee = 1;
    deploy(2, canary);
    cluster.advance(QUIET);

    assertThatThrownBy(
            () -> {
              pay(1);
              cluster.advance(QUIET);
            })
        .hasMessageContaining("the state of node 2");

    cluster.advance(QUIET);
    assertThat(failure(1) + failure(3)).isEmpty();
  }

  @Test
  void showsWhatIsNotComparedUntilTheDeploymentIsOver() {
    found(true);
    for (int id = 3; id >= 1; id--) {
      cluster.node(id).snapshot().join();
      deploy(id, noted());
      cluster.node(id).whenReady().join();
      cluster.advance(QUIET);
      if (id == 3) {
        assertThat(warnings(3)).singleElement().asString().contains("compare the results with");
        assertThat(warnings(1)).isEmpty();
      }
      pay(1);
    }

    pay(64);
    cluster.advance(QUIET);

    for (int id = 1; id <= 3; id++) {
      assertThat(failure(id)).isEmpty();
      assertThat(warnings(id)).isEmpty();
    }
  }

  @Test
  void showsThatADigestOfAnotherVersionIsNotCompared() {
    found(true);
    Till<?> canary = first();
    canary.version = 1;

    deploy(3, canary);
    cluster.advance(QUIET);

    assertThat(warnings(3)).singleElement().asString().contains("the digest and the results");
    assertThat(cluster.node(3).details().health().isReady()).isTrue();
  }

  @Test
  void ignoresAnEmptyComponentInAResultOfAnUndeclaredType() {
    for (int id = 1; id <= 3; id++) {
      start(id, new Till<Object>(Receipt::new) {}, "pay");
    }
    pay(5);

    start(3, new Till<Object>(total -> new NotedReceipt(total, Optional.empty())) {}, "pay");
    pay(70);
    cluster.advance(QUIET);

    assertThat(failure(3)).isEmpty();
    assertThat(warnings(3)).isEmpty();
  }
}

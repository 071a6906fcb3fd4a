package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Replicas without a digest compare results of ordinary classes, or say that they cannot. */
@Isolated // captures the log
class ComparedResultsTest {

  /** Hands out ids, and has no digest. */
  private abstract static class Ids<R> implements StateMachine<Long, R> {
    private final LongFunction<R> result;

    Ids(LongFunction<R> result) {
      this.result = result;
    }

    @Override
    public R apply(Long command, Moment at) {
      return result.apply(command);
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static final class Handle {}

  /** Returns the members that stop after a command. */
  private static <R> List<Integer> stoppedAmong(IntFunction<Ids<R>> machines) {
    var cluster =
        new DrivenCluster<Long, R>(3, id -> PaxosNode.builder(machines.apply(id), Codec.longs()))
            .startAll();
    IntStream.rangeClosed(1, 3).forEach(id -> cluster.process(id).stopOn(SafetyViolation.class));
    cluster.driver().elect(1);
    cluster.node(1).whenReady().join();
    cluster.node(1).propose(40L).join();
    cluster.advance(Duration.ofSeconds(8));
    List<Integer> stopped =
        IntStream.rangeClosed(1, 3)
            .filter(id -> cluster.node(id).details().failure().isPresent())
            .boxed()
            .toList();
    IntStream.rangeClosed(1, 3).forEach(cluster::kill);
    return stopped;
  }

  private static Struct.Builder order(long id, String... keys) {
    Struct.Builder order = Struct.newBuilder();
    for (String key : keys) {
      order.putFields(key, Value.newBuilder().setNullValue(NullValue.NULL_VALUE).build());
    }
    return order.putFields("id", Value.newBuilder().setNumberValue((double) id).build());
  }

  @Test
  void aReplicaThatHandsOutOtherIdsStops() {
    try (CapturedLog log = CapturedLog.begin()) {
      assertThat(stoppedAmong(node -> new Ids<UUID>(id -> new UUID(0, id + node / 3)) {}))
          .containsExactly(3);
      assertThat(stoppedAmong(node -> new Ids<Struct>(id -> order(id + node / 3).build()) {}))
          .containsExactly(3);
      assertThat(
              stoppedAmong(
                  node ->
                      new Ids<BytesValue>(
                          id -> BytesValue.of(ByteString.copyFromUtf8("id" + node / 3))) {}))
          .containsExactly(3);

      assertThat(log.take()).noneMatch(it -> it.contains("needs a digest()"));
    }
  }

  @Test
  void theOrderOfAMapAndUnknownFieldsStopNobody() {
    var field = UnknownFieldSet.Field.newBuilder().addVarint(1).build();
    var unknown = UnknownFieldSet.newBuilder().addField(99, field).build();
    Struct usual = order(1, "a", "b").build();
    Struct odd = order(1, "b", "a").setUnknownFields(unknown).build();

    assertThat(stoppedAmong(node -> new Ids<Struct>(id -> node == 3 ? odd : usual) {})).isEmpty();
  }

  @Test
  void eachReplicaSaysOnceThatOtherResultsNeedADigest() {
    try (CapturedLog log = CapturedLog.begin()) {
      assertThat(stoppedAmong(node -> new Ids<List<Handle>>(id -> List.of(new Handle())) {}))
          .isEmpty();

      assertThat(log.take().stream().filter(it -> it.contains("needs a digest()")))
          .hasSize(3)
          .allSatisfy(it -> assertThat(it).startsWith("WARN").contains(Handle.class.getName()));
    }
  }

  @Test
  void aMachineWithADigestGetsNoWarning() {
    class Digesting extends Ids<Handle> {
      Digesting() {
        super(id -> new Handle());
      }

      @Override
      public long digest() {
        return 1;
      }
    }

    try (CapturedLog log = CapturedLog.begin()) {
      assertThat(stoppedAmong(node -> new Digesting())).isEmpty();

      assertThat(log.take()).noneMatch(it -> it.contains("needs a digest()"));
    }
  }
}

package io.github.multipaxos.node.state.hash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.wrapper.Sampler;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which further results are compared from level 15 on (rule L10). */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
class WideResultHashTest {

  /** A value with all that may differ between processes. */
  static class Ticket {
    private final long id;
    private final int hash = System.identityHashCode(this);
    private final long secret = System.identityHashCode(this);
    public final transient long nanos = System.identityHashCode(this);
    private long memo = System.identityHashCode(this);

    Ticket(long id) {
      this.id = id;
    }

    long getId() {
      return id;
    }

    int hash() {
      return hash;
    }

    long memo() {
      return memo += secret;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Ticket it && id == it.id;
    }

    @Override
    public int hashCode() {
      return Long.hashCode(id);
    }
  }

  /** Is equal only to itself. */
  static final class Handle {
    public final long address = System.identityHashCode(this);
  }

  record Reply(Ticket ticket, Handle handle, Object other) {}

  static final class Later {
    static final class Ticket extends WideResultHashTest.Ticket {
      public final long seat = 7;

      Ticket(long id) {
        super(id);
      }
    }

    record Reply(Ticket ticket, Handle handle, Object other) {}
  }

  private abstract static class Idle<R> implements StateMachine<String, R> {
    @Override
    public R apply(String command, Moment at) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Snapshot snapshot() {
      return Snapshot.NONE;
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static StateHash hashOf(StateMachine<?, ?> machine, int level, Object result) {
    StateHashes hashes = new StateHashes(machine, Set.of());
    hashes.use(new Versions(level, 1));
    hashes.results().add(result);
    return hashes.of(64, 1, 0, new Sampler.Digest(Sampler.PRESENT, 7, StateMachine.NO_DIGEST));
  }

  private static boolean differ(int level, Object one, Object other) {
    var machine = new Idle<Reply>() {};
    return hashOf(machine, level, one).contradicts(hashOf(machine, level, other));
  }

  private static List<Integer> upTo(int size, int last) {
    return IntStream.concat(IntStream.range(1, size), IntStream.of(last)).boxed().toList();
  }

  private static Object nested(int levels, Object value) {
    return levels == 0 ? value : Optional.of(nested(levels - 1, value));
  }

  static Stream<Arguments> different() {
    return Stream.of(
        arguments(new UUID(1, 2), new UUID(2, 1)),
        arguments(new BigDecimal("1.5"), new BigDecimal("15")),
        arguments(BigInteger.ONE.shiftLeft(70), BigInteger.ONE.shiftLeft(71)),
        arguments(Instant.ofEpochSecond(1, 2), Instant.ofEpochSecond(1, 3)),
        arguments(LocalDate.of(2000, 1, 2), LocalDate.of(2000, 2, 1)),
        arguments(ByteBuffer.wrap(new byte[] {1}), ByteBuffer.wrap(new byte[] {2})),
        arguments(Bytes.utf8("a"), Bytes.utf8("b")),
        arguments(OptionalLong.empty(), OptionalLong.of(0)),
        arguments(Map.entry("a", 1), Map.entry("a", 2)),
        arguments(Map.of("a", 1).values(), Map.of("a", 2).values()),
        arguments(new ArrayDeque<>(List.of(1, 2)), new ArrayDeque<>(List.of(2, 1))),
        arguments(upTo(1024, 0), upTo(1024, -1)),
        arguments(Set.copyOf(upTo(1024, 0)), Set.copyOf(upTo(1024, -1))),
        arguments(nested(9, 1), nested(9, 2)),
        arguments(new Ticket(1), new Ticket(2)));
  }

  @ParameterizedTest
  @MethodSource("different")
  void distinguishesResultsThatLevel14DoesNot(Object one, Object other) {
    assertThat(differ(15, one, other)).isTrue();
    assertThat(differ(14, one, other)).isFalse();
  }

  static Stream<Arguments> equal() {
    List<Integer> reversed = new ArrayList<>(upTo(2000, 2000));
    Collections.reverse(reversed);
    List<Integer> few = reversed.subList(1900, 2000);
    return Stream.of(
        arguments(new Ticket(1), new Ticket(1)),
        arguments(new Ticket(1), new Later.Ticket(1)),
        arguments(new Handle(), new Handle()),
        arguments(new Object(), new Object()),
        arguments(new BigDecimal("10"), new BigDecimal("10.00")),
        arguments(
            ByteBuffer.wrap(new byte[] {9, 1}, 1, 1),
            ByteBuffer.allocateDirect(1).put(0, (byte) 1)),
        arguments(new PriorityQueue<>(few), new PriorityQueue<>(upTo(100, 100))),
        arguments(new LinkedHashSet<>(few), new LinkedHashSet<>(upTo(100, 100))),
        arguments(new LinkedHashSet<>(reversed), new LinkedHashSet<>(upTo(2000, 2000))));
  }

  @ParameterizedTest
  @MethodSource("equal")
  void ignoresWhatMayDifferBetweenCorrectReplicas(Object one, Object other) {
    assertThat(differ(15, one, other)).isFalse();
  }

  @Test
  void leavesABufferToTheCaller() {
    ByteBuffer result = ByteBuffer.allocate(3);

    hashOf(new Idle<ByteBuffer>() {}, 15, result);

    assertThat(result.remaining()).isEqualTo(3);
  }

  @Test
  void comparesNoReleasesWhoseValueClassesDiffer() {
    StateHash earlier = hashOf(new Idle<Reply>() {}, 15, new Ticket(1));
    StateHash later = hashOf(new Idle<Later.Reply>() {}, 15, new Later.Ticket(1));

    assertThat(HashPart.RESULTS.isComparable(earlier, later)).isFalse();
  }

  @Test
  void ignoresAValueClassThatNoTypeDeclares() {
    var machine = new Idle<Object>() {};

    assertThat(hashOf(machine, 15, new Ticket(1))).isEqualTo(hashOf(machine, 15, new Ticket(2)));
  }

  @Test
  void terminatesForAResultThatContainsItself() {
    Object[] endless = new Object[100];
    Arrays.fill(endless, endless);

    assertThat(differ(15, endless, endless)).isFalse();
  }
}

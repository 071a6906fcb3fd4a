package io.github.multipaxos.node.state.hash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which results can be compared between processes (rule L10). */
class ResultHashTest {

  private record Sum(String account, long total, Object detail) {}

  /** Not a value type: equal only to itself. */
  private static final class Handle {}

  /** A record whose accessor throws. */
  private record Broken(int value) {
    @Override
    public int value() {
      throw new IllegalStateException("not now");
    }
  }

  static Stream<Arguments> different() {
    return Stream.of(
        Arguments.of(308L, 309L),
        Arguments.of(1, 2),
        Arguments.of(1.5, 2.5),
        Arguments.of("red", "blue"),
        Arguments.of(true, false),
        Arguments.of('a', 'b'),
        Arguments.of(TimeUnit.SECONDS, TimeUnit.DAYS),
        Arguments.of(null, "red"),
        Arguments.of(new byte[] {1, 2}, new byte[] {2, 1}),
        Arguments.of(new int[] {1, 2}, new int[] {2, 1}),
        Arguments.of(new String[] {"a"}, new String[] {"b"}),
        Arguments.of(Optional.empty(), Optional.of(1)),
        Arguments.of(List.of(1, 2), List.of(2, 1)),
        Arguments.of(List.of(1), List.of(1, 1)),
        Arguments.of(Set.of(1, 2), Set.of(1, 3)),
        Arguments.of(Map.of("a", 1, "b", 2), Map.of("a", 2, "b", 1)),
        Arguments.of(new Sum("a", 1, null), new Sum("a", 2, null)),
        Arguments.of(new Sum("a", 1, List.of("x")), new Sum("a", 1, List.of("y"))));
  }

  @ParameterizedTest
  @MethodSource("different")
  void distinguishesDifferentResults(Object one, Object other) {
    assertThat(ResultHash.of(false, false).hash(one))
        .isNotEqualTo(ResultHash.of(false, false).hash(other));
  }

  /** The hashes are the same in every process, whatever its hash seeds and identity hash codes. */
  @Test
  void isTheSameInEveryProcess() {
    assertThat(ResultHash.of(false, false).hash("red")).isEqualTo("red".hashCode());
    assertThat(ResultHash.of(false, false).hash(TimeUnit.SECONDS)).isEqualTo("SECONDS".hashCode());
    assertThat(ResultHash.of(false, false).hash(308L)).isEqualTo(308);
    assertThat(ResultHash.of(false, false).hash(new Sum("a", 1, TimeUnit.DAYS)))
        .isEqualTo(((3 * 31L + "a".hashCode()) * 31 + 1) * 31 + "DAYS".hashCode());
  }

  /** A release in which this hash changes must raise {@link ResultHash#VERSION}. */
  @Test
  void isTheSameInEveryReleaseOfOneVersion() {
    long hash =
        different()
            .flatMap(pair -> Stream.of(pair.get()))
            .mapToLong(ResultHash.of(false, false)::hash)
            .reduce(ResultHash.VERSION, (sum, each) -> 31 * sum + each);

    assertThat(hash).isEqualTo(-3_729_323_682_406_835_931L);
  }

  @Test
  void doesNotDependOnTheOrderOfSetsAndMaps() {
    List<Integer> numbers = IntStream.range(0, 10).boxed().toList();
    List<Integer> reversed = new ArrayList<>(numbers);
    Collections.reverse(reversed);
    Map<Integer, String> map = new LinkedHashMap<>();
    Map<Integer, String> mapReversed = new LinkedHashMap<>();
    numbers.forEach(it -> map.put(it, "v" + it));
    reversed.forEach(it -> mapReversed.put(it, "v" + it));

    assertThat(ResultHash.of(false, false).hash(new LinkedHashSet<>(reversed)))
        .isEqualTo(ResultHash.of(false, false).hash(new LinkedHashSet<>(numbers)));
    assertThat(ResultHash.of(false, false).hash(mapReversed))
        .isEqualTo(ResultHash.of(false, false).hash(map));
  }

  /** An identity hash code, or the order of a hash table, differs between healthy replicas. */
  @Test
  void ignoresWhatHasNoStableHash() {
    assertThat(ResultHash.of(false, false).hash(new Handle())).isZero();
    assertThat(ResultHash.of(false, false).hash(new ArrayDeque<>(List.of(1)))).isZero();
    assertThat(ResultHash.of(false, false).hash(new Broken(1))).isZero();
    assertThat(ResultHash.of(false, false).hash(new Sum("a", 1, new Handle())))
        .isEqualTo(ResultHash.of(false, false).hash(new Sum("a", 1, new Handle())));
    assertThat(ResultHash.of(false, false).hash(List.of(new Handle())))
        .isEqualTo(ResultHash.of(false, false).hash(List.of(new Handle())));
  }

  @Test
  void terminatesForAResultThatContainsItself() {
    Object[] endless = new Object[100];
    Arrays.fill(endless, endless);

    assertThat(ResultHash.of(false, false).hash(endless))
        .isEqualTo(ResultHash.of(false, false).hash(endless));
  }
}

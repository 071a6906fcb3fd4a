package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.codec.cbor.Samples.Color;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks sorted and mutable collections, arrays, and the value types of the JDK. */
// The declared types are what is tested.
@SuppressWarnings({"ArrayRecordComponent", "NonApiType", "JdkObsolete", "JavaUtilDate"})
class JdkTypesTest {

  sealed interface Value {}

  record Sorted(SortedMap<String, Integer> a, SortedSet<Integer> b) implements Value {}

  record Trees(NavigableMap<Integer, TreeSet<String>> a, TreeMap<Color, NavigableSet<Long>> b)
      implements Value {}

  record Hashed(
      HashMap<String, Integer> a, HashSet<String> b, EnumMap<Color, Integer> c, EnumSet<Color> d)
      implements Value {}

  record Linked(
      LinkedHashMap<String, Integer> a,
      LinkedHashSet<String> b,
      ArrayList<Integer> c,
      LinkedList<Integer> d)
      implements Value {}

  record Waiting(Queue<Integer> a) implements Value {}

  record Arrays(
      boolean[] a, char[] b, short[] c, int[] d, long[][] e, float[] f, double[] g, String[] h)
      implements Value {}

  record Zoned(ZonedDateTime a, ZoneId b) implements Value {}

  record Times(
      OffsetDateTime a,
      OffsetTime b,
      ZoneOffset c,
      Period d,
      Year e,
      YearMonth f,
      MonthDay g,
      Date h)
      implements Value {}

  record Others(URI a, Locale b, BitSet c, OptionalInt d, OptionalLong e, OptionalDouble f)
      implements Value {}

  @StoredName("Zoned")
  record ZonedAsText(String a, String b) {}

  static final List<Value> VALUES =
      List.of(
          new Sorted(new TreeMap<>(Map.of("b", 1, "aa", 2)), new TreeSet<>(List.of(1, -1))),
          new Trees(
              new TreeMap<>(Map.of(-1, new TreeSet<>(List.of("b", "aa")), 1, new TreeSet<>())),
              new TreeMap<>(Map.of(Color.GREEN, new TreeSet<>(List.of(7L))))),
          new Hashed(
              new HashMap<>(Map.of("b", 1, "aa", 2)),
              new HashSet<>(List.of("b", "aa")),
              new EnumMap<>(Map.of(Color.RED, 1)),
              EnumSet.allOf(Color.class)),
          new Linked(
              linked("z", "a"),
              new LinkedHashSet<>(List.of("z", "a")),
              new ArrayList<>(List.of(2, 1)),
              new LinkedList<>(List.of(4, 3))),
          new Waiting(new ArrayDeque<>(List.of(2, 1))),
          new Arrays(
              new boolean[] {true, false},
              new char[] {Character.MAX_VALUE},
              new short[] {Short.MIN_VALUE},
              IntStream.range(0, 20).toArray(),
              new long[][] {{Long.MIN_VALUE}, {}},
              new float[] {1.5f},
              new double[] {-0.0},
              new String[] {"a"}),
          new Zoned(
              ZonedDateTime.parse("2021-10-31T02:30+01:00[Europe/Berlin]")
                  .withLaterOffsetAtOverlap(),
              ZoneId.of("Asia/Tokyo")),
          new Times(
              OffsetDateTime.MAX,
              OffsetTime.parse("06:00+01:02:03"),
              ZoneOffset.UTC,
              Period.of(-1, 14, 3),
              Year.of(12345),
              YearMonth.of(12345, 6),
              MonthDay.of(2, 29),
              new Date(-1)),
          new Others(
              URI.create("https://example.org/a%20b?c#d"),
              Locale.CANADA_FRENCH,
              BitSet.valueOf(new long[] {513}),
              OptionalInt.of(0),
              OptionalLong.empty(),
              OptionalDouble.of(0.5)));

  private final Codec<Value> codec = CborCodec.of(Value.class);

  private static LinkedHashMap<String, Integer> linked(String... keys) {
    LinkedHashMap<String, Integer> map = new LinkedHashMap<>();
    for (String key : keys) {
      map.put(key, map.size());
    }
    return map;
  }

  private Value copy(Value value) {
    return codec.decode(ByteBuffer.wrap(codec.encode(value)));
  }

  @ParameterizedTest
  @CsvFileSource(files = "src/test/resources/jdk-types.csv")
  void readsAndWritesTheStoredSamples(int index, String hex) {
    Value decoded = codec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));

    assertThat(decoded).usingRecursiveComparison().isEqualTo(VALUES.get(index));
    assertThat(HexFormat.of().formatHex(codec.encode(VALUES.get(index)))).isEqualTo(hex);
    assertThat(HexFormat.of().formatHex(codec.encode(decoded))).isEqualTo(hex);
  }

  @Test
  void keepsTheOrderOfTheDeclaredType() {
    assertThat(copy(VALUES.get(0))).hasToString("Sorted[a={aa=2, b=1}, b=[-1, 1]]");
    assertThat(copy(VALUES.get(3)))
        .hasToString("Linked[a={z=0, a=1}, b=[z, a], c=[2, 1], d=[4, 3]]");
  }

  @Test
  void refusesAnOrderThatItCannotRestoreEvenIfTheCollectionIsEmpty() {
    TreeMap<String, Integer> map = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    TreeSet<Integer> set = new TreeSet<>(List.of(1, 2));

    assertThatThrownBy(() -> copy(new Sorted(map, set)))
        .hasMessageContaining("Sorted.a: the collection has a comparator");
    assertThatThrownBy(() -> copy(new Sorted(new TreeMap<>(), set.descendingSet())))
        .hasMessageContaining("Sorted.b: the collection has a comparator");
    assertThatThrownBy(() -> copy(new Waiting(new PriorityQueue<>())))
        .hasMessageContaining("Waiting.a: a priority queue");
    Sorted natural = new Sorted(new TreeMap<>(Comparator.<String>naturalOrder()), set);
    assertThat(copy(natural)).isEqualTo(natural);
  }

  @Test
  void sharesNoEmptyCollectionBetweenValues() {
    Sorted empty = new Sorted(new TreeMap<>(), new TreeSet<>());

    ((Sorted) copy(empty)).a().put("a", 1);

    assertThat(copy(empty)).isEqualTo(empty);
  }

  /** The first three come from a node whose database has other rules, or another zone. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2021-07-01T12:00+05:00[Europe/Berlin]",
        "2021-03-28T02:30:01.000000002+01:00[Europe/Berlin]",
        "2040-01-01T00:00-03:00:07[America/Not_Yet_Known]",
        "2021-07-01T12:00Z[UTC]",
        "2021-07-01T12:00+02:00"
      })
  void decodesAZonedTimeWhateverTheTimeZoneDatabaseSays(String time) {
    byte[] bytes = CborCodec.of(ZonedAsText.class).encode(new ZonedAsText(time, "Asia/Not_Yet"));

    Zoned decoded = (Zoned) codec.decode(ByteBuffer.wrap(bytes));

    assertThat(decoded.a().toString()).isEqualTo(time);
    assertThat(decoded.b().getId()).isEqualTo("Asia/Not_Yet");
    assertThat(codec.encode(decoded)).isEqualTo(bytes);
  }

  @Test
  void failsOnlyInTheDocumentedWayIfABitIsChanged() {
    int refused = 0;
    for (Value value : VALUES) {
      byte[] encoded = codec.encode(value);
      for (int bit = 0; bit < 8 * encoded.length; bit++) {
        byte[] damaged = encoded.clone();
        damaged[bit / 8] ^= (byte) (1 << (bit % 8));
        try {
          codec.decode(ByteBuffer.wrap(damaged));
        } catch (IllegalArgumentException e) {
          assertThat(e).hasMessageStartingWith("cannot decode Value");
          refused++;
        }
      }
    }
    assertThat(refused).isPositive();
  }
}

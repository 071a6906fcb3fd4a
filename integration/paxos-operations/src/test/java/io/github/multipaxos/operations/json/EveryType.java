package io.github.multipaxos.operations.json;

import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.model.Bytes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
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
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A value with every type that the codec supports. */
@SuppressWarnings({"ArrayRecordComponent", "NonApiType", "JdkObsolete"}) // they are supported
record EveryType(
    Numbers numbers, Texts texts, Times times, Lists lists, Maps maps, Options options, Own own) {

  static final Converter<Currency> CURRENCY =
      Converter.of(Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance);

  record Numbers(
      boolean flag,
      byte tiny,
      short small,
      int medium,
      long large,
      float single,
      double twice,
      BigInteger huge,
      BigDecimal exact) {}

  record Texts(
      char letter,
      String text,
      UUID id,
      URI link,
      Locale language,
      byte[] array,
      Bytes bytes,
      BitSet bits) {}

  record Times(
      Instant instant,
      Duration duration,
      Period period,
      LocalDate day,
      LocalTime localTime,
      LocalDateTime localDateTime,
      OffsetTime offsetTime,
      OffsetDateTime offsetDateTime,
      ZonedDateTime zoned,
      ZoneId zone,
      ZoneOffset offset,
      Year year,
      YearMonth month,
      MonthDay birthday,
      Date legacy) {}

  record Lists(
      int[] primitives,
      String[][] grid,
      List<@Nullable Double> gaps,
      ArrayList<Byte> arrayList,
      LinkedList<Short> linkedList,
      Queue<Boolean> queue,
      Deque<Float> deque,
      ArrayDeque<Character> arrayDeque,
      Set<Point> set,
      HashSet<String> hashSet,
      LinkedHashSet<Integer> linkedSet,
      SortedSet<BigDecimal> sortedSet,
      NavigableSet<Long> navigableSet,
      TreeSet<String> treeSet,
      EnumSet<Colour> enumSet) {}

  record Maps(
      Map<String, @Nullable Long> byText,
      HashMap<Long, String> byNumber,
      LinkedHashMap<Point, Colour> byRecord,
      SortedMap<Instant, List<Point>> byTime,
      NavigableMap<BigDecimal, Boolean> byDecimal,
      TreeMap<UUID, Map<Boolean, Integer>> nested,
      EnumMap<Colour, Integer> byEnum,
      Map<@Nullable String, Integer> byNullable,
      Map<Currency, BigDecimal> byConverted,
      Timers<String> timers,
      Tokens tokens) {}

  record Options(
      Optional<Point> point,
      Optional<List<String>> list,
      OptionalInt anInt,
      OptionalLong aLong,
      OptionalDouble aDouble,
      @Nullable Colour colour,
      @Nullable Void nothing,
      @DefaultValue("5") int priority,
      @DefaultValue("none") @Nullable String note) {}

  record Own(
      Shape shape,
      Circle alone,
      Tree tree,
      Page<String> words,
      Page<Point> points,
      Currency currency,
      Elsewhere.Point namesake,
      Problem problem) {}

  record Point(@StoredName("horizontal") int x, int y) {}

  /** The document has a schema of its own with this name. */
  record Problem(String why) {}

  interface Elsewhere {
    record Point(String name) {}
  }

  enum Colour implements Shape {
    @StoredName("CRIMSON")
    RED,
    GREEN {}
  }

  sealed interface Shape {}

  @StoredName("Round")
  record Circle(String type, BigDecimal radius) implements Shape {}

  record Group(List<Shape> members) implements Shape {}

  record Empty() implements Shape {}

  record Tree(int value, Optional<Tree> left, List<Tree> others) {}

  record Page<T>(List<T> items, T last) {}
}

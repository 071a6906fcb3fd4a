package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.model.Bytes;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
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
import java.util.Collection;
import java.util.Collections;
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
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;

/** Generates the values of a type from a seed, and compares them with their order. */
@SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete", "JavaUtilDate"}) // it makes every type
final class RandomValues {

  private static final int MAX_DEPTH = 5;

  private final Random random;

  private RandomValues(long seed) {
    random = new Random(seed);
  }

  static <T> T of(Class<T> type, long seed) {
    return type.cast(new RandomValues(seed).next(type, 0));
  }

  private Object next(Type type, int depth) {
    if (type instanceof ParameterizedType generic) {
      return generic((Class<?>) generic.getRawType(), generic.getActualTypeArguments(), depth + 1);
    }
    Class<?> raw = (Class<?>) type;
    if (raw.isEnum()) {
      return oneOf(raw.getEnumConstants());
    } else if (raw.isInterface()) {
      return next(oneOf(raw.getPermittedSubclasses()), depth);
    } else if (raw.isArray()) {
      Object array = Array.newInstance(raw.getComponentType(), random.nextInt(4));
      for (int i = 0; i < Array.getLength(array); i++) {
        Array.set(array, i, next(raw.getComponentType(), depth + 1));
      }
      return array;
    } else if (!raw.isRecord()) {
      return scalars()
          .filter(MethodType.methodType(raw).wrap().returnType()::isInstance)
          .findFirst()
          .orElseThrow();
    }
    try {
      return raw.getDeclaredConstructors()[0].newInstance(
          Stream.of(raw.getRecordComponents())
              .map(it -> next(it.getGenericType(), depth))
              .toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  @SafeVarargs
  private <T> T oneOf(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private Stream<Object> scalars() {
    long number = random.nextLong() >> random.nextInt(Long.SIZE);
    ZonedDateTime time =
        Instant.ofEpochSecond(number >> Integer.SIZE, random.nextInt(1_000_000_000))
            .atZone(ZoneId.of(oneOf("Europe/Berlin", "Asia/Kathmandu", "Z")));
    String text = oneOf("", "é", "\uD83D\uDE00", "x".repeat(30)) + Long.toString(number, 36);
    Tokens tokens = new Tokens();
    var _ = tokens.next(new Moment(1 + random.nextInt(99), 1));
    return Stream.of(
        number,
        (int) number,
        (short) number,
        (byte) number,
        (char) (number & 0x7FFF),
        number % 2 == 0,
        Double.longBitsToDouble(random.nextLong()),
        Float.intBitsToFloat(random.nextInt()),
        text,
        BigInteger.valueOf(number).pow(3),
        BigDecimal.valueOf(number, random.nextInt(9) - 4),
        new UUID(number, random.nextLong()),
        URI.create("urn:x:" + number),
        oneOf(Locale.GERMANY, Locale.ROOT, Locale.JAPANESE),
        BitSet.valueOf(new long[] {number}),
        Bytes.utf8(text),
        time,
        time.toInstant(),
        time.toLocalDate(),
        time.toLocalTime(),
        time.toLocalDateTime(),
        time.toOffsetDateTime(),
        time.toOffsetDateTime().toOffsetTime(),
        time.getZone(),
        time.getOffset(),
        Year.from(time),
        YearMonth.from(time),
        MonthDay.from(time),
        new Date(number),
        Duration.ofNanos(number),
        Period.of(1, -2, (int) number),
        number % 2 == 0 ? OptionalInt.empty() : OptionalInt.of((int) number),
        OptionalLong.of(number),
        OptionalDouble.of(random.nextDouble()),
        tokens);
  }

  private Object generic(Class<?> raw, Type[] arguments, int depth) {
    Map<Object, Object> entries = new LinkedHashMap<>();
    List<Object> elements = new ArrayList<>();
    for (int left = depth < MAX_DEPTH ? random.nextInt(6 - depth) : 0; left > 0; left--) {
      Object key = next(arguments[0], depth);
      elements.add(key);
      entries.put(key, arguments.length > 1 ? next(arguments[1], depth) : key);
    }
    if (raw == Optional.class) {
      return elements.stream().findFirst();
    } else if (raw == Timers.class) {
      Timers<String> timers = new Timers<>();
      elements.forEach(it -> timers.schedule((String) it, random.nextInt(1000)));
      return timers;
    }
    List<Object> fitting =
        forms(arguments[0], elements, entries).stream()
            .filter(
                it ->
                    raw.isInstance(it)
                        && (raw == Set.class || raw == Map.class || hasNoComparator(it)))
            .toList();
    return oneOf(fitting.toArray());
  }

  private static boolean hasNoComparator(Object it) {
    return !(it instanceof SortedMap<?, ?> map && map.comparator() != null)
        && !(it instanceof SortedSet<?> set && set.comparator() != null);
  }

  /** Returns the same content in collections of many classes. */
  private static List<Object> forms(Type key, List<Object> elements, Map<Object, Object> entries) {
    List<Object> forms = new ArrayList<>();
    Collections.addAll(
        forms,
        elements,
        List.copyOf(elements),
        new LinkedList<>(elements),
        new ArrayDeque<>(elements),
        entries,
        Collections.unmodifiableMap(entries),
        entries.keySet(),
        new LinkedHashSet<>(elements),
        Collections.synchronizedSet(new LinkedHashSet<>(elements)),
        new CopyOnWriteArraySet<>(elements));
    if (key instanceof Class<?> raw && Comparable.class.isAssignableFrom(raw)) {
      TreeMap<Object, Object> sorted = new TreeMap<>(entries);
      Collections.addAll(
          forms,
          sorted,
          sorted.descendingMap(),
          new ConcurrentSkipListMap<>(entries),
          new TreeSet<>(elements),
          sorted.descendingKeySet(),
          new HashMap<>(entries),
          Map.copyOf(entries),
          new HashSet<>(elements),
          Set.copyOf(elements));
    }
    if (key instanceof Class raw && raw.isEnum()) {
      Map map = new EnumMap(raw);
      map.putAll(entries);
      Set set = EnumSet.noneOf(raw);
      set.addAll(elements);
      Collections.addAll(
          forms,
          map,
          Collections.unmodifiableMap(map),
          map.keySet(),
          set,
          Collections.unmodifiableSet(set));
    }
    return forms;
  }

  /** Fails unless two values are equal, and have the same order wherever the expected has one. */
  static void assertAlike(Object expected, Object actual, String path) {
    boolean isHashed =
        expected.getClass() == HashMap.class
            || expected.getClass() == HashSet.class
            || expected.getClass().getName().matches(".*ImmutableCollections.(Set|Map).*");
    switch (expected) {
      case Map<?, ?> map -> {
        Map<?, ?> other = (Map<?, ?>) actual;
        assertAlike(
            partsOf(map.keySet(), isHashed), partsOf(other.keySet(), isHashed), path + " keys");
        map.forEach((key, value) -> assertAlike(value, other.get(key), path + " value"));
      }
      case Collection<?> all ->
          assertAlike(partsOf(all, isHashed), partsOf((Collection<?>) actual, isHashed), path);
      case Optional<?> optional ->
          assertAlike(optional.stream().toArray(), ((Optional<?>) actual).stream().toArray(), path);
      case Object[] all -> {
        assertThat((Object[]) actual).as(path).hasSameSizeAs(all);
        for (int i = 0; i < all.length; i++) {
          assertAlike(all[i], ((Object[]) actual)[i], path + "[" + i + "]");
        }
      }
      case Record _ -> {
        assertThat(actual).as(path).hasSameClassAs(expected);
        for (RecordComponent each : expected.getClass().getRecordComponents()) {
          assertAlike(valueOf(each, expected), valueOf(each, actual), path + "." + each.getName());
        }
      }
      case Timers<?> timers ->
          assertAlike(timers.deadlinesMillis(), ((Timers<?>) actual).deadlinesMillis(), path);
      case Tokens tokens -> assertThat(((Tokens) actual).last()).as(path).isEqualTo(tokens.last());
      default -> assertThat(actual).as(path).isEqualTo(expected);
    }
  }

  private static Object[] partsOf(Collection<?> all, boolean isSorted) {
    return (isSorted ? all.stream().sorted() : all.stream()).toArray();
  }

  private static Object valueOf(RecordComponent component, Object record) {
    try {
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // assertAlike compares them
  record Primitives(
      byte int8,
      short int16,
      int int32,
      long int64,
      char letter,
      float float32,
      double float64,
      boolean flag,
      byte[] bytes,
      long[] numbers,
      OptionalInt maybeInt,
      OptionalLong maybeLong,
      OptionalDouble maybeDouble)
      implements Node {}

  record Scalars(
      Byte int8,
      Short int16,
      Integer int32,
      Long int64,
      Character letter,
      Float float32,
      Double float64,
      Boolean flag,
      String text,
      BigInteger big,
      BigDecimal decimal,
      UUID id,
      URI uri,
      Locale locale,
      BitSet bits,
      Bytes bytes,
      Month month)
      implements Node {}

  record Times(
      Instant instant,
      Duration duration,
      Period period,
      LocalDate date,
      LocalTime time,
      LocalDateTime dateTime,
      OffsetTime offsetTime,
      OffsetDateTime offsetDateTime,
      ZonedDateTime zoned,
      ZoneId zone,
      ZoneOffset offset,
      Year year,
      YearMonth yearMonth,
      MonthDay monthDay,
      Date old)
      implements Node {}

  sealed interface Node {}

  record Tag(String name, Set<Long> numbers) {}

  /** Has every type that a row can have. */
  @SuppressWarnings("ArrayRecordComponent") // assertAlike compares them
  record Row(
      Set<String> names,
      Set<Month> months,
      Set<Tag> tags,
      Map<Long, Set<UUID>> groups,
      Map<Month, String> plans,
      Map<Tag, Integer> scores,
      SortedSet<String> sorted,
      NavigableSet<Integer> navigable,
      SortedMap<String, Set<Integer>> sortedMap,
      NavigableMap<Long, Tag> navigableMap,
      Optional<Map<String, Long>> ranking,
      Tag[] array,
      List<Node> children)
      implements Node {}

  /** Adds the types that only commands, results and events can have. */
  record Whole(
      Row row,
      Primitives primitives,
      Scalars scalars,
      Times times,
      ArrayList<Tag> arrayList,
      LinkedList<String> linkedList,
      Queue<Long> queue,
      Deque<Long> deque,
      ArrayDeque<Long> arrayDeque,
      HashMap<String, Tag> hashMap,
      LinkedHashMap<String, Tag> linkedMap,
      TreeMap<Long, Tag> treeMap,
      EnumMap<Month, Tag> enumMap,
      HashSet<String> hashSet,
      LinkedHashSet<String> linkedSet,
      TreeSet<String> treeSet,
      EnumSet<Month> enumSet,
      Timers<String> timers,
      Tokens tokens) {}
}

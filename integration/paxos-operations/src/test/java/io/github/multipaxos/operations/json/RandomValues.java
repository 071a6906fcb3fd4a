package io.github.multipaxos.operations.json;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.model.Bytes;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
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
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes values of {@link EveryType} from a seed. It knows nothing of the codec or of JSON. */
@SuppressWarnings({"JavaUtilDate", "JdkObsolete", "NullAway"}) // a null goes only where it may
final class RandomValues {

  private static final int MAX_DEPTH = 6;

  private final Random random;
  private final Map<Class<?>, Supplier<Object>> scalars = new HashMap<>();
  private final Map<Type, AnnotatedType> variables = new HashMap<>();

  private RandomValues(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    addNumbers();
    addTexts();
    addTimes();
  }

  static EveryType of(long seed) {
    try {
      return (EveryType) new RandomValues(seed).instance(EveryType.class, 0);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private void addNumbers() {
    scalars.put(Boolean.class, random::nextBoolean);
    scalars.put(Byte.class, () -> (byte) between(Byte.MIN_VALUE, Byte.MAX_VALUE));
    scalars.put(Short.class, () -> (short) between(Short.MIN_VALUE, Short.MAX_VALUE));
    scalars.put(Integer.class, this::anInt);
    scalars.put(Long.class, this::aLong);
    scalars.put(Float.class, this::aFloat);
    scalars.put(Double.class, this::aDouble);
    scalars.put(BigInteger.class, this::bigInteger);
    scalars.put(BigDecimal.class, () -> new BigDecimal(bigInteger(), (int) between(-300, 300)));
    scalars.put(OptionalInt.class, () -> oneOf(OptionalInt.empty(), OptionalInt.of(anInt())));
    scalars.put(OptionalLong.class, () -> oneOf(OptionalLong.empty(), OptionalLong.of(aLong())));
    scalars.put(
        OptionalDouble.class, () -> oneOf(OptionalDouble.empty(), OptionalDouble.of(aDouble())));
    scalars.put(Void.class, () -> null);
  }

  private void addTexts() {
    scalars.put(Character.class, () -> (char) between(0, Character.MAX_VALUE));
    scalars.put(String.class, this::text);
    scalars.put(UUID.class, () -> new UUID(aLong(), aLong()));
    scalars.put(URI.class, () -> URI.create(oneOf("", "../a%20b?c#d", "HTTP://[::1]:80/", "a:b")));
    scalars.put(
        Locale.class,
        () -> Locale.forLanguageTag(oneOf("und", "de", "zh-Hant-TW", "th-TH-u-nu-thai", "x-own")));
    scalars.put(byte[].class, this::bytes);
    scalars.put(Bytes.class, () -> Bytes.wrap(bytes()));
    scalars.put(BitSet.class, () -> BitSet.valueOf(bytes()));
    scalars.put(Currency.class, () -> Currency.getInstance(oneOf("EUR", "JPY", "USD")));
  }

  private void addTimes() {
    long first = Instant.MIN.getEpochSecond();
    long last = Instant.MAX.getEpochSecond();
    scalars.put(Instant.class, () -> Instant.ofEpochSecond(between(first, last), nanos()));
    scalars.put(Duration.class, () -> Duration.ofSeconds(aLong(), nanos()));
    scalars.put(Period.class, () -> Period.of(anInt(), anInt(), anInt()));
    scalars.put(LocalDate.class, this::day);
    scalars.put(LocalTime.class, this::time);
    scalars.put(LocalDateTime.class, () -> day().atTime(time()));
    scalars.put(OffsetTime.class, () -> time().atOffset(offset()));
    scalars.put(OffsetDateTime.class, () -> day().atTime(time()).atOffset(offset()));
    scalars.put(ZonedDateTime.class, this::zoned);
    scalars.put(ZoneId.class, this::zone);
    scalars.put(ZoneOffset.class, this::offset);
    scalars.put(Year.class, () -> Year.from(day()));
    scalars.put(YearMonth.class, () -> YearMonth.from(day()));
    scalars.put(MonthDay.class, () -> MonthDay.from(day()));
    scalars.put(Date.class, () -> new Date(aLong()));
    scalars.put(Timers.class, this::timers);
    scalars.put(Tokens.class, this::tokens);
  }

  private Object value(AnnotatedType type, int depth) throws ReflectiveOperationException {
    if (type.isAnnotationPresent(Nullable.class) && random.nextInt(3) == 0) {
      return null;
    } else if (variables.containsKey(type.getType())) {
      return value(variables.get(type.getType()), depth);
    }
    Type named = type.getType() instanceof ParameterizedType it ? it.getRawType() : type.getType();
    Class<?> raw = MethodType.methodType((Class<?>) named).wrap().returnType();
    int size = depth >= MAX_DEPTH ? 0 : random.nextInt(3);
    if (scalars.containsKey(raw)) {
      return scalars.get(raw).get();
    } else if (type instanceof AnnotatedArrayType arrayType) {
      Object array = Array.newInstance(raw.getComponentType(), size);
      for (int i = 0; i < size; i++) {
        Array.set(array, i, value(arrayType.getAnnotatedGenericComponentType(), depth + 1));
      }
      return array;
    } else if (type instanceof AnnotatedParameterizedType generic) {
      return generic(raw, generic.getAnnotatedActualTypeArguments(), size, depth + 1);
    }
    return instance(raw, depth);
  }

  private Object generic(Class<?> raw, AnnotatedType[] arguments, int size, int depth)
      throws ReflectiveOperationException {
    if (raw == Optional.class) {
      return size == 0 ? Optional.empty() : Optional.of(value(arguments[0], depth));
    } else if (raw.isRecord()) {
      variables.put(raw.getTypeParameters()[0], arguments[0]);
      return instance(raw, depth);
    } else if (Map.class.isAssignableFrom(raw)) {
      Map<Object, Object> map = emptyOf(raw);
      for (int i = 0; i < size; i++) {
        map.put(value(arguments[0], depth), value(arguments[1], depth));
      }
      return map;
    }
    Collection<Object> elements = emptyOf(raw);
    for (int i = 0; i < size; i++) {
      elements.add(value(arguments[0], depth));
    }
    return elements;
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the caller knows the kind
  private static <T> T emptyOf(Class<?> raw) {
    List<Object> all =
        List.of(
            new ArrayList<>(),
            new ArrayDeque<>(),
            new LinkedList<>(),
            new LinkedHashSet<>(),
            new TreeSet<>(),
            EnumSet.noneOf(EveryType.Colour.class),
            new LinkedHashMap<>(),
            new TreeMap<>(),
            new EnumMap<>(EveryType.Colour.class));
    return (T) all.stream().filter(raw::isInstance).findFirst().orElseThrow();
  }

  private Object instance(Class<?> raw, int depth) throws ReflectiveOperationException {
    if (raw.isEnum()) {
      return raw.getEnumConstants()[random.nextInt(raw.getEnumConstants().length)];
    } else if (raw.isSealed()) {
      Class<?>[] permitted = raw.getPermittedSubclasses();
      return instance(permitted[random.nextInt(permitted.length)], depth);
    }
    RecordComponent[] components = raw.getRecordComponents();
    Object[] values = new Object[components.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = value(components[i].getAnnotatedType(), depth + 1);
    }
    return raw.getDeclaredConstructors()[0].newInstance(values);
  }

  @SafeVarargs
  private <T> T oneOf(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Prefers the limits, and numbers near zero. */
  private long between(long min, long max) {
    long small = Math.max(min, Math.min(max, random.nextInt(-3, 4)));
    return oneOf(min, max, small, random.nextLong(min, max), random.nextLong(min, max));
  }

  private int anInt() {
    return (int) between(Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  private long aLong() {
    return between(Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private float aFloat() {
    float any = Float.intBitsToFloat(random.nextInt());
    float edge = oneOf(-0f, Float.MIN_VALUE, Float.MAX_VALUE, Float.NaN, Float.POSITIVE_INFINITY);
    return oneOf(Float.isNaN(any) ? 0 : any, edge, Math.scalb(1f, random.nextInt(-149, 128)));
  }

  private double aDouble() {
    double any = Double.longBitsToDouble(random.nextLong());
    double edge =
        oneOf(-0d, Double.MIN_VALUE, Double.MAX_VALUE, Double.NaN, Double.NEGATIVE_INFINITY);
    return oneOf(Double.isNaN(any) ? 0 : any, edge, Math.scalb(1d, random.nextInt(-1074, 1024)));
  }

  private BigInteger bigInteger() {
    BigInteger magnitude = new BigInteger(oneOf(0, 8, 63, 64, 300), random);
    return random.nextBoolean() ? magnitude : magnitude.negate();
  }

  private String text() {
    StringBuilder text = new StringBuilder();
    for (int left = random.nextInt(5); left > 0; left--) {
      int any = random.nextInt(0xE000, Character.MAX_CODE_POINT + 1);
      text.appendCodePoint(oneOf(random.nextInt(128), random.nextInt(0xD800), 0xFEFF, any));
    }
    return random.nextInt(8) == 0 ? oneOf("null", "NaN", "@class", "\\\"") : text.toString();
  }

  private byte[] bytes() {
    byte[] bytes = new byte[random.nextInt(7)];
    random.nextBytes(bytes);
    return bytes;
  }

  private long nanos() {
    return between(0, 999_999_999);
  }

  private LocalDate day() {
    return LocalDate.ofEpochDay(between(LocalDate.MIN.toEpochDay(), LocalDate.MAX.toEpochDay()));
  }

  private LocalTime time() {
    return LocalTime.ofSecondOfDay(between(0, 86_399)).plusNanos(nanos());
  }

  private ZoneOffset offset() {
    return ZoneOffset.ofTotalSeconds((int) between(-64_800, 64_800));
  }

  private ZoneId zone() {
    return oneOf(offset(), ZoneId.of(oneOf("Europe/Paris", "Australia/Lord_Howe", "UTC", "GMT+2")));
  }

  /** The first choice is the hour that Paris has twice. */
  private ZonedDateTime zoned() {
    long twice = Instant.parse("2030-10-27T00:00:00Z").getEpochSecond() + random.nextInt(7200);
    return Instant.ofEpochSecond(oneOf(twice, between(-1L << 40, 1L << 40)), nanos())
        .atZone(zone());
  }

  private Timers<String> timers() {
    Timers<String> timers = new Timers<>();
    for (int left = random.nextInt(3); left > 0; left--) {
      timers.schedule(text(), aLong());
    }
    return timers;
  }

  private Tokens tokens() {
    Tokens tokens = new Tokens();
    for (int left = random.nextInt(3); left > 0; left--) {
      tokens.next(new Moment(1, random.nextInt(1 << 30), 1));
    }
    return tokens;
  }
}

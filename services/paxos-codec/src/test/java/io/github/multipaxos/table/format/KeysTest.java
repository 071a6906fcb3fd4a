package io.github.multipaxos.table.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule ST4. */
class KeysTest {

  private static long number(Random random) {
    return random.nextInt(20) == 0
        ? Long.MAX_VALUE + random.nextInt(2)
        : random.nextLong() >> random.nextInt(64);
  }

  private static String text(Random random) {
    String units = "\0a\u00FC\u00FD\u00FE\u00FF\u0100\uD83D\uDE00\uFFFF";
    return random
        .ints(random.nextInt(4), 0, units.length())
        .mapToObj(it -> units.substring(it, it + 1))
        .collect(Collectors.joining());
  }

  static List<Function<Random, Object>> kinds() {
    return List.of(
        KeysTest::text,
        KeysTest::number,
        it -> (int) number(it),
        Random::nextBoolean,
        it -> new UUID(number(it), number(it)),
        it -> Instant.ofEpochSecond(number(it) >> 10, it.nextInt(1_000_000_000)),
        it -> LocalDate.ofEpochDay(number(it) >> 30),
        it -> LocalDateTime.ofEpochSecond(number(it) >> 20, it.nextInt(3), ZoneOffset.UTC),
        it -> YearMonth.of((int) (number(it) >> 40), 1 + it.nextInt(12)),
        it -> BigDecimal.valueOf(number(it) % 200, it.nextInt(5) - 2),
        it -> BigDecimal.valueOf(number(it), (int) (number(it) >> 34)),
        it -> DayOfWeek.of(1 + it.nextInt(7)));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void sortBytesAndRangesAgreeWithTheOrderOfARecord(Function<Random, Object> kind) {
    record Pair(Object first, Object second) {}
    Random random = new Random(1);
    Keys part = new Keys(kind.apply(random).getClass());
    Keys keys =
        new Keys(
            Pair.class,
            List.of(
                new Keys.Part(it -> ((Pair) it).first, part),
                new Keys.Part(it -> ((Pair) it).second, part)));

    for (int i = 0; i < 3000; i++) {
      Pair one = new Pair(kind.apply(random), kind.apply(random));
      Pair other = new Pair(i % 3 == 0 ? one.first : kind.apply(random), kind.apply(random));
      byte[] bytes = keys.sortBytes(one);
      int order = Integer.signum(keys.compare(one, other));

      assertThat(Integer.signum(Arrays.compareUnsigned(bytes, keys.sortBytes(other))))
          .isEqualTo(order);
      assertThat(keys.only(other).above(false).contains(bytes)).isEqualTo(order > 0);
      assertThat(keys.startingWith(other.first).contains(bytes))
          .isEqualTo(part.compare(one.first, other.first) == 0);
    }
  }

  @Test
  void theRangeOfATextHasTheTextsThatStartWithIt() {
    Random random = new Random(1);
    Keys keys = new Keys(String.class);

    for (int i = 0; i < 5000; i++) {
      String text = text(random);
      String start = text(random);

      assertThat(keys.startingWith(start).contains(keys.sortBytes(text)))
          .isEqualTo(text.startsWith(start));
    }
  }
}

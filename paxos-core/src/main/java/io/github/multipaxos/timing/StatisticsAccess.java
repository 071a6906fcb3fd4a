package io.github.multipaxos.timing;

import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets a {@code StateStatistics} carry the {@link RequestTimes} of its node to the metrics and the
 * status. A node makes statistics for each status, so they refer to the counts and copy none.
 */
public final class StatisticsAccess {

  private record Access(
      Function<Object, RequestTimes> get, BiFunction<Object, RequestTimes, Object> with) {}

  private static volatile @Nullable Access access;

  private StatisticsAccess() {}

  /** Called when the class of the statistics is initialized. */
  public static void register(
      Function<Object, RequestTimes> get, BiFunction<Object, RequestTimes, Object> with) {
    access = new Access(get, with);
  }

  /** Returns the times in a {@code StateStatistics}. Only those of a replica have types. */
  public static RequestTimes requestsOf(Object statistics) {
    return Objects.requireNonNull(access).get.apply(statistics);
  }

  /** Returns a copy of a {@code StateStatistics} with these times. */
  @SuppressWarnings("unchecked") // the copy has the same class
  public static <T> T withRequests(T statistics, RequestTimes times) {
    return (T) Objects.requireNonNull(access).with.apply(statistics, times);
  }
}

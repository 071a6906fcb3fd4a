package io.github.multipaxos.client.remote;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The seeds and the announced addresses of a client. Used only by its event loop. */
final class Routes {

  private static final int MAX_ANNOUNCED = 255;
  private static final long SLOW_NANOS = 1_000_000_000;
  private static final long NEVER_NANOS = 60 * SLOW_NANOS;

  private final Map<Address, Route> routes = new LinkedHashMap<>();

  Routes(List<Address> seeds) {
    seeds.forEach(seed -> routes.put(seed, new Route(seed, true)));
  }

  /** Returns the seeds, and then the announced addresses. */
  Collection<Route> all() {
    return routes.values();
  }

  /** Replaces the announced addresses, and returns those that are dropped. */
  List<Route> announce(Wire.Cluster cluster) {
    Map<Address, Integer> announced = new LinkedHashMap<>();
    Set<Integer> unlocated = new HashSet<>();
    for (Wire.Member member : cluster.getMembersList()) {
      try {
        if (member.getAddress().isEmpty()) {
          unlocated.add(member.getNode());
        } else if (announced.size() < MAX_ANNOUNCED) {
          // Members on one machine are all announced with one address, which then tells nothing.
          announced.merge(Address.parse(member.getAddress()), member.getNode(), (one, other) -> 0);
        }
      } catch (IllegalArgumentException e) {
        // It was only a hint.
      }
    }
    List<Route> dropped =
        all().stream()
            .filter(
                it ->
                    !it.isSeed
                        && !announced.containsKey(it.address)
                        && !unlocated.contains(it.node))
            .toList();
    dropped.forEach(it -> routes.remove(it.address));
    announced
        .keySet()
        .forEach(address -> routes.computeIfAbsent(address, it -> new Route(it, false)));
    all().forEach(it -> it.announcedNode = announced.getOrDefault(it.address, 0));
    return dropped;
  }

  /**
   * Returns the address to try next; null if none is due. One that has not been tried comes first,
   * and among those that of the favourite member.
   */
  @Nullable Route next(int favourite, long nowNanos) {
    return all().stream()
        .filter(it -> it.untilDial(nowNanos) <= 0)
        .min(
            Comparator.comparingLong(
                    (Route it) ->
                        it.failure == null && it.dials.isEmpty()
                            ? Long.MIN_VALUE
                            : it.untilDial(nowNanos))
                .thenComparing(it -> favourite == 0 || it.node != favourite))
        .orElse(null);
  }

  /** Returns the time until a back-off ends, or an attempt counts as slow. */
  long untilNext(long nowNanos) {
    long least = NEVER_NANOS;
    for (Route route : all()) {
      least = Math.min(least, route.untilDial(nowNanos));
      if (!route.dials.isEmpty() && untilSlow(route, nowNanos) > 0) {
        least = Math.min(least, untilSlow(route, nowNanos));
      }
    }
    return least;
  }

  private static long untilSlow(Route route, long nowNanos) {
    return route.dials.get(0).startedNanos + SLOW_NANOS - nowNanos;
  }

  /** Returns the addresses that may lead to a member, the likeliest first. */
  List<Route> toward(int member) {
    return all().stream()
        .filter(
            it ->
                it.mayLeadTo(member)
                    || it.announcedNode == member
                    || (it.node == 0 && it.announcedNode == 0))
        .sorted(
            Comparator.comparing((Route it) -> it.node != member)
                .thenComparing(it -> !it.mayLeadTo(member)))
        .toList();
  }

  /**
   * Returns the addresses that may lead to other members than this one. Those that have failed come
   * last, and the order is otherwise random, so that clients spread.
   */
  List<Route> awayFrom(int member, Random random) {
    List<Route> others = new ArrayList<>(all());
    others.removeIf(it -> it.mayLeadTo(member));
    Collections.shuffle(others, random);
    others.sort(Comparator.comparing(it -> it.failure != null));
    return others;
  }

  /** Returns false while an address is untried, or its first attempt goes on. */
  boolean haveAllFailed() {
    return all().stream().allMatch(it -> it.failure != null);
  }

  /** Returns whether a member has refused the connection because of a dispute (rule BD8). */
  boolean isAnyDisputed() {
    return all().stream()
        .anyMatch(
            it ->
                it.failure instanceof RejectedException why
                    && why.code().equals(ErrorCodes.STATE_DISPUTED));
  }

  boolean isAnyBusy() {
    return all().stream().anyMatch(Route::isBusy);
  }

  /**
   * Returns the refusal that the user should see, if any. A seed must have refused, and no other
   * address may promise success. A client that has been served needs the refusal of all seeds,
   * because one misconfigured member must not end its watches during an outage of the others.
   */
  @Nullable RefusedException refusal(boolean wasServed, long nowNanos) {
    RefusedException first = null;
    for (Route route : all()) {
      boolean isSlow = !route.dials.isEmpty() && untilSlow(route, nowNanos) <= 0;
      if (route.isSeed && route.failure instanceof RefusedException refused) {
        first = first == null ? refused : first;
      } else if (route.isBusy()
          || (route.isSeed && wasServed)
          || (route.failure == null && !isSlow)) {
        return null;
      }
    }
    if (first == null) {
      return null;
    }
    String message = "the client cannot connect: " + this;
    return (first.isDenied() ? RefusedException.denied(message) : RefusedException.invalid(message))
        .withCode(first.code());
  }

  @Override
  public String toString() {
    return all().stream().map(Route::toString).collect(Collectors.joining(", "));
  }
}

package io.github.multipaxos.coordination;

import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.LockState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the replicated queues after each command: invariants Q1 and Q2. */
final class QueueCheck {

  private record Id(String name, String session, long acquisition) {
    static Id of(LockState lock, Claim claim) {
      return new Id(lock.getName(), claim.getSession(), claim.getRequest().getAcquisition());
    }
  }

  private final SimulatedWorld world;
  private final Map<Id, Integer> arrivals = new HashMap<>();
  private final Map<Id, Long> tokens = new HashMap<>();
  private final Map<List<String>, Long> lastAcquisitions = new HashMap<>();
  private final Set<Long> held = new HashSet<>();
  private long highestToken;

  QueueCheck(SimulatedWorld world) {
    this.world = world;
  }

  /** Returns whether a session that lives holds a permit with this token. */
  boolean isHeld(long token) {
    return held.contains(token);
  }

  void check(List<LockState> locks) {
    long highestBefore = highestToken;
    held.clear();
    for (LockState lock : locks) {
      world.require(
          lock.getHoldersCount() <= lock.getPermits(), "Q1", () -> "too many holders: " + lock);
      world.require(
          lock.getWaiting() == 0 || lock.getHoldersCount() == lock.getPermits(),
          "Q2",
          () -> "a permit is free while others wait: " + lock);
      List<Claim> claims = new ArrayList<>(lock.getHoldersList());
      claims.addAll(lock.getWaitersList());
      claims.forEach(claim -> onClaim(lock, claim, highestBefore));
      requireOrder(lock, claims);
    }
  }

  private void onClaim(LockState lock, Claim claim, long highestBefore) {
    Id id = Id.of(lock, claim);
    if (arrivals.putIfAbsent(id, arrivals.size()) == null) {
      Long last = lastAcquisitions.put(List.of(id.name(), id.session()), id.acquisition());
      world.require(
          last == null || last < id.acquisition(),
          "Q2",
          () -> id + " arrives after acquisition " + last + ", which was called later");
    }
    long token = claim.getToken();
    if (token != 0) {
      Long before = tokens.put(id, token);
      world.require(
          before == null ? token > highestBefore : token == before,
          "Q2",
          () ->
              id
                  + " has token "
                  + token
                  + " after "
                  + before
                  + "; the highest was "
                  + highestBefore);
      highestToken = Math.max(highestToken, token);
      if (claim.getClosedUntilMillis() == 0) {
        world.require(held.add(token), "Q2", () -> "two permits have token " + token);
      }
    }
  }

  /** In the order of arrival, holders come first, and their tokens rise. */
  private void requireOrder(LockState lock, List<Claim> claims) {
    claims.sort(Comparator.comparing(it -> arrivals.getOrDefault(Id.of(lock, it), 0)));
    long last = 0;
    for (Claim claim : claims) {
      long token = claim.getToken() == 0 ? Long.MAX_VALUE : claim.getToken();
      world.require(token >= last, "Q2", () -> "a claim has overtaken another: " + lock);
      last = token;
    }
  }
}

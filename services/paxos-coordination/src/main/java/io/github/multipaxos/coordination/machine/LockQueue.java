package io.github.multipaxos.coordination.machine;

import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.LockState;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The claims on one name, in the order of their arrival.
 *
 * @param permits how many may hold the name at once
 * @param holders the claims that take a permit, also during a lock delay
 * @param waiters the others
 */
record LockQueue(int permits, Map<Id, Claim> holders, Map<Id, Claim> waiters) {

  private static final int LISTED_WAITERS = 100;

  /** Identifies a claim. The token sets apart one in its lock delay whose acquisition is reused. */
  record Id(String session, long acquisition, long token) {
    static Id of(Claim claim) {
      return new Id(claim.getSession(), claim.getRequest().getAcquisition(), claim.getToken());
    }
  }

  static LockQueue empty(int permits) {
    return new LockQueue(permits, new LinkedHashMap<>(2), new LinkedHashMap<>(2));
  }

  boolean hasFreePermit() {
    return holders.size() < permits;
  }

  /** Returns whether a claim has a token that is neither revoked nor of an expired session. */
  static boolean isValid(Claim claim) {
    return claim.getToken() != 0
        && claim.getClosedUntilMillis() == 0
        && claim.getReleaseByMillis() == 0;
  }

  /** Returns the holder if it is a candidate with a valid token, and otherwise an empty claim. */
  Claim leader() {
    Claim first = holders.isEmpty() ? null : holders.values().iterator().next();
    return first != null && first.getRequest().hasValue() && isValid(first)
        ? first
        : Claim.getDefaultInstance();
  }

  LockState describe(String name) {
    LockState.Builder state =
        LockState.newBuilder().setName(name).setPermits(permits).setWaiting(waiters.size());
    holders.values().forEach(it -> state.addHolders(it.toBuilder().clearName()));
    waiters.values().stream()
        .limit(LISTED_WAITERS)
        .forEach(
            it ->
                state.addWaiters(
                    it.toBuilder()
                        .clearName()
                        .setRequest(it.getRequest().toBuilder().clearValue())));
    return state.build();
  }
}

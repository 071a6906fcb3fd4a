package io.github.multipaxos.client.remote;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.wire.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** An address, and what a client has learnt about it. Used only by the client's event loop. */
final class Route {

  /** An attempt that takes longer goes on, but another begins beside it. */
  static final long STAGGER_NANOS = 300_000_000;

  private static final int QUICK_DIALS = 6;
  private static final int MAX_DIALS = 12;
  private static final long FIRST_PAUSE_NANOS = 50_000_000;
  private static final long MAX_PAUSE_NANOS = 1_000_000_000;

  final Address address;
  final boolean isSeed;

  /** The member that answered here, and the one that a server has announced; 0 for none. */
  int node;

  int announcedNode;

  /** Which of the addresses of the name to try first. */
  int turn;

  /** The attempts that go on, the oldest first. */
  final List<Dial> dials = new ArrayList<>(1);

  @Nullable Throwable failure;
  long notBeforeNanos = System.nanoTime();
  private long pauseNanos = FIRST_PAUSE_NANOS;
  private boolean hasServed;

  Route(Address address, boolean isSeed) {
    this.address = address;
    this.isSeed = isSeed;
  }

  /**
   * Returns the time until the next attempt. An address may be a balancer's, or a name with many,
   * so one may begin beside those that hang. That is slower for the announced address of one
   * member, which more handshakes would only burden.
   */
  long untilDial(long nowNanos) {
    long backOff = notBeforeNanos - nowNanos;
    if (dials.isEmpty()) {
      return backOff;
    } else if (dials.size() >= MAX_DIALS) {
      return MAX_PAUSE_NANOS;
    }
    boolean isQuick = announcedNode == 0 && dials.size() < QUICK_DIALS;
    long patience = isQuick ? STAGGER_NANOS : MAX_PAUSE_NANOS;
    return Math.max(backOff, patience - dials.get(dials.size() - 1).waitedNanos(nowNanos));
  }

  void onFailure(Throwable why) {
    failure = why;
    turn++;
    boolean isFirst = hasServed;
    hasServed = false;
    if (why instanceof RefusedException) {
      pauseNanos = MAX_PAUSE_NANOS;
    } else if (isFirst) { // the address may be a balancer's, and lead to another member at once
      notBeforeNanos = System.nanoTime();
      return;
    }
    notBeforeNanos =
        System.nanoTime() + ThreadLocalRandom.current().nextLong(pauseNanos / 2, pauseNanos);
    pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
  }

  /** Only a ping ends the back-off, because a server may welcome a client and drop it at once. */
  void onPing() {
    hasServed = true;
    pauseNanos = FIRST_PAUSE_NANOS;
  }

  /** Returns whether a server here knows the client, but could not serve it. */
  boolean isBusy() {
    return failure instanceof RejectedException;
  }

  boolean mayLeadTo(int member) {
    return node == member || (node == 0 && announcedNode == member);
  }

  @Override
  public String toString() {
    if (failure != null) {
      return address + " (" + failure.getMessage() + ")";
    }
    return address + (dials.isEmpty() ? " (not tried yet)" : " (no answer yet)");
  }
}

package io.github.multipaxos.transport.netty.mesh;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each group of a host may call a peer. Thread-safe.
 *
 * <p>Only a few attempts per peer run at a time. Hundreds of TLS handshakes at once would all time
 * out, again and again. Their number begins small, and follows what the two hosts can compute.
 *
 * <p>Groups whose attempts have met the same <em>obstacle</em>, such as a dead peer, do not all
 * retry. One of them, the <em>scout</em>, does. The others are parked until it has another result.
 * A group that finds a host gone shares that with all that wait for a turn, so that the last of
 * them elects as early as the first.
 *
 * <p>A new revision in the answer counts as another result, and a parked group also retries when
 * the peer calls it. The answer "unknown group" shows the peer as gone for the calling group alone.
 */
final class Turns {

  static final int FIRST_PER_PEER = 2;
  static final int MAX_PER_PEER = 16;

  /** With many peers, each has fewer turns, so that a host stays at about this number. */
  static final int MAX_PER_HOST = 128;

  /** The obstacle of a peer that gives no answer. */
  static final String NO_ANSWER = "no answer";

  private static final int MIN_PER_PEER = 4;

  /** Groups that a peer refuses in the handshake together retry at most once in this time. */
  private static final long REFUSED_MILLIS = 25;

  private final Map<List<String>, Peer> peers = new HashMap<>();

  private static final class Peer {
    final List<String> addresses;
    final Set<Caller> queued = new LinkedHashSet<>();
    final Map<String, Parking> parkings = new HashMap<>(); // by obstacle
    int turns = FIRST_PER_PEER;
    int callers;
    int running;
    int refused;
    int promising; // an index of the addresses

    Peer(List<String> addresses) {
      this.addresses = addresses;
    }
  }

  private record Parking(Caller scout, Set<Caller> parked) {}

  /**
   * Returns the place of one group's {@link Dialler}.
   *
   * @param attempt starts an attempt. Any thread may call it, with a lock held
   */
  Caller caller(String group, Runnable attempt) {
    return new Caller(group, attempt);
  }

  private void grant(Peer peer) {
    int limit = Math.min(peer.turns, Math.max(MIN_PER_PEER, MAX_PER_HOST / peers.size()));
    while (peer.running < limit && !peer.queued.isEmpty()) {
      startNext(peer, null);
    }
  }

  private static void startNext(Peer peer, @Nullable Throwable sharedFailure) {
    Iterator<Caller> first = peer.queued.iterator();
    Caller next = first.next();
    first.remove();
    peer.running++;
    next.isRunning = true;
    next.sharedFailure = sharedFailure;
    next.attempt.run();
  }

  /** One group's calls to one peer. It has at most one attempt at a time. */
  final class Caller {
    private final String group;
    private final Runnable attempt;
    private @Nullable Peer peer;
    private @Nullable String obstacle; // of the latest attempt
    private @Nullable Throwable sharedFailure;
    private boolean isRunning;
    private boolean isRefused;

    private Caller(String group, Runnable attempt) {
      this.group = group;
      this.attempt = attempt;
    }

    String group() {
      return group;
    }

    /** Asks for a turn to call the peer that has these addresses. */
    void request(List<String> addresses) {
      synchronized (Turns.this) {
        if (isRunning) {
          return;
        }
        if (peer == null || !peer.addresses.equals(addresses)) {
          leave();
          peer = peers.computeIfAbsent(addresses, Peer::new);
          peer.callers++;
        }
        if (obstacle != null) {
          Parking parking =
              peer.parkings.computeIfAbsent(
                  obstacle, key -> new Parking(this, new LinkedHashSet<>()));
          if (parking.scout() != this) {
            parking.parked().add(this);
            return;
          }
        }
        peer.queued.add(this);
        grant(peer);
      }
    }

    /**
     * Lets the next request pass the scout, because there is news of the peer. Returns whether this
     * caller was parked, and must repeat its request.
     */
    boolean unpark() {
      synchronized (Turns.this) {
        Parking parking = parking();
        if (parking != null && parking.scout() == this) {
          return false;
        }
        obstacle = null;
        return parking != null && parking.parked().remove(this);
      }
    }

    /**
     * Ends the turn.
     *
     * @param met the obstacle, if it is not peculiar to this group
     * @param refused whether one side has refused the other in the handshake
     */
    void ended(@Nullable String met, boolean refused) {
      synchronized (Turns.this) {
        if (peer != null && isRunning) {
          settle(peer, met, refused);
        }
      }
    }

    /** Gives all groups that wait for this peer their turn at once, with this failure as result. */
    void share(Throwable failure) {
      synchronized (Turns.this) {
        while (peer != null && !peer.queued.isEmpty()) {
          startNext(peer, failure);
        }
      }
    }

    /** Returns the failure that was {@linkplain #share shared} with the current turn, if any. */
    @Nullable Throwable sharedFailure() {
      synchronized (Turns.this) {
        return sharedFailure;
      }
    }

    /**
     * Returns the index of the address with which to begin. Groups learn from each other, or each
     * would spend a turn on the timeout of an address that has been given up.
     */
    int promising() {
      synchronized (Turns.this) {
        return peer == null ? 0 : peer.promising;
      }
    }

    /** Sets what {@link #promising} returns to all groups. */
    void recommend(int index) {
      synchronized (Turns.this) {
        if (peer != null) {
          peer.promising = index;
        }
      }
    }

    /** Gives the peer one more turn, because a handshake had time to spare. */
    void speedUp() {
      synchronized (Turns.this) {
        if (peer != null) {
          peer.turns = Math.min(MAX_PER_PEER, peer.turns + 1);
        }
      }
    }

    /** Halves the turns of the peer, because a TLS handshake has timed out. */
    void slowDown() {
      synchronized (Turns.this) {
        if (peer != null) {
          peer.turns = Math.max(1, peer.turns / 2);
        }
      }
    }

    private void settle(Peer called, @Nullable String met, boolean refused) {
      called.running -= isRunning ? 1 : 0;
      isRunning = false;
      called.refused += Boolean.compare(refused, isRefused);
      isRefused = refused;
      Parking parking = parking();
      if (parking != null && !Objects.equals(met, obstacle)) {
        parking.parked().remove(this);
        if (parking.scout() == this) {
          called.parkings.remove(obstacle);
          parking.parked().forEach(woken -> woken.obstacle = null);
          called.queued.addAll(parking.parked());
        }
      }
      obstacle = met;
      grant(called);
    }

    /** Returns how much longer than its backoff this caller waits before its next request. */
    long extraMillis() {
      synchronized (Turns.this) {
        return peer != null && isRefused ? REFUSED_MILLIS * (peer.refused - 1) : 0;
      }
    }

    /** Returns the groups that are parked at this caller's obstacle. */
    List<String> parkedGroups() {
      synchronized (Turns.this) {
        Parking parking = parking();
        return parking == null ? List.of() : parking.parked().stream().map(it -> it.group).toList();
      }
    }

    private @Nullable Parking parking() {
      return peer == null || obstacle == null ? null : peer.parkings.get(obstacle);
    }

    /** Gives up the turn or the request, and leaves no reference to this caller. */
    void leave() {
      synchronized (Turns.this) {
        if (peer != null) {
          peer.queued.remove(this);
          settle(peer, null, false);
          if (--peer.callers == 0) {
            peers.remove(peer.addresses);
          }
          peer = null;
        }
      }
    }
  }
}

package io.github.multipaxos.transport.netty.mesh;

import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the connection to one peer is renewed (replaced by a new TLS connection), so that
 * both nodes authenticate again. Without renewal, a connection could stay open after its
 * certificates have expired. Of the two nodes' certificates, the one that expires first sets the
 * schedule. The connection is renewed in the last third of that certificate's lifetime, when a
 * replacement certificate has usually been installed already. The exact time is random, so that a
 * cluster does not renew all connections at the same time.
 */
final class RenewalTimer {

  /** The delay before a failed renewal is retried. The old connection stays in use. */
  static final Duration RETRY = Duration.ofMinutes(1);

  private final RandomGenerator random;
  private @Nullable TlsSession current;
  private @Nullable Instant due;

  RenewalTimer(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Sets the time at which a newly opened TLS connection will be renewed.
   *
   * @param isRenewal whether the new connection replaces an earlier one. If a renewal finds both
   *     nodes' certificates unchanged, no further renewal is scheduled
   */
  void opened(@Nullable TlsSession session, boolean isRenewal, Instant now) {
    due = session == null || (isRenewal && session.equals(current)) ? null : time(session, now);
    current = session;
  }

  /**
   * Returns a random time between 25% and 75% of the way through the renewal period. This period is
   * the last third of the certificate's lifetime, excluding any part that has already passed.
   */
  private Instant time(TlsSession session, Instant now) {
    Instant from = session.lastThird().isBefore(now) ? now : session.lastThird();
    long remaining = Math.max(0, Duration.between(from, session.expires()).toMillis());
    return from.plusMillis((long) (remaining * random.nextDouble(0.25, 0.75)));
  }

  /** Returns whether the connection is due for renewal. */
  boolean isDue(Instant now) {
    return due != null && !now.isBefore(due);
  }

  /** Schedules a retry after a failed renewal. */
  void failed(Instant now) {
    due = now.plus(RETRY);
  }
}

package io.github.multipaxos.commit;

import java.time.Duration;

/**
 * The periods of the background work. Safety depends on none of them.
 *
 * @param cleanUp between two checks of the timeouts, and two bursts of the deletions that no
 *     decision has taken along
 * @param scan between two scans of the elected resolver
 * @param standby between two scans of a resolver that is not elected
 * @param patience how long a prepared branch is left to a coordinator that lives
 * @param hang after which a scan that has not returned is given up
 */
record Pace(Duration cleanUp, Duration scan, Duration standby, Duration patience, Duration hang) {

  static final Pace DEFAULT =
      new Pace(
          Duration.ofMillis(100),
          Duration.ofMillis(500),
          Duration.ofSeconds(15),
          Duration.ofSeconds(1),
          Duration.ofSeconds(10));
}

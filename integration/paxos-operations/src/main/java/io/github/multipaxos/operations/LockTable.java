package io.github.multipaxos.operations;

import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.LockState;
import io.github.multipaxos.coordination.proto.Reply;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** The holders and waiters on the status page. */
final class LockTable {

  static final String TITLE = "Locks";
  static final List<String> COLUMNS = List.of("Name", "State", "Owner", "Token", "Since");

  /** A long queue must not push the other locks off the page. */
  private static final int WAITERS = 10;

  private LockTable() {}

  /** Returns the rows for the first page of a listing, which has more than a table shows. */
  static List<List<String>> rows(Reply listing) {
    List<List<String>> rows = new ArrayList<>();
    for (LockState lock : listing.getLocksList()) {
      lock.getHoldersList().forEach(it -> rows.add(row(lock, it)));
      lock.getWaitersList().stream().limit(WAITERS).forEach(it -> rows.add(row(lock, it)));
      if (lock.getWaiting() > WAITERS) {
        rows.add(
            List.of(lock.getName(), "waits", (lock.getWaiting() - WAITERS) + " more", "-", "-"));
      }
    }
    return rows;
  }

  private static List<String> row(LockState lock, Claim claim) {
    return List.of(
        lock.getName(),
        state(claim),
        claim.getRequest().getOwner(),
        claim.getToken() == 0 ? "-" : Long.toString(claim.getToken()),
        time(claim.getSinceMillis()));
  }

  private static String state(Claim claim) {
    boolean isRevoked = claim.getReleaseByMillis() != 0;
    if (claim.getToken() == 0) {
      return "waits";
    } else if (claim.getClosedUntilMillis() != 0) {
      return (isRevoked ? "revoked" : "expired")
          + ", closed until "
          + time(claim.getClosedUntilMillis());
    } else if (isRevoked) {
      return "revoked";
    }
    return claim.getRequest().hasValue() ? "leads" : "holds";
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}

package io.github.multipaxos.coordination;

import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.LockState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Who holds a lock, a semaphore or an election, and who waits for it. Immutable. */
public final class LockInfo {

  private final LockState state;

  LockInfo(LockState state) {
    this.state = state;
  }

  /** Returns the name. */
  public String name() {
    return state.getName();
  }

  /** Returns how many may hold it at once. */
  public int permits() {
    return state.getPermits();
  }

  /** Returns the holders, including revoked ones and those whose lock delay is running. */
  public List<Claimant> holders() {
    return state.getHoldersList().stream().map(Claimant::new).toList();
  }

  /** Returns the first 100 waiters, in order. */
  public List<Claimant> waiters() {
    return state.getWaitersList().stream().map(Claimant::new).toList();
  }

  /** Returns the number of all waiters. */
  public int waiterCount() {
    return state.getWaiting();
  }

  @Override
  public String toString() {
    return name() + " holders=" + holders() + " waiting=" + waiterCount();
  }

  /** A holder or a waiter. */
  public static final class Claimant {
    private final Claim claim;

    private Claimant(Claim claim) {
      this.claim = claim;
    }

    /** Returns what it says about itself; by default {@code pid@host}. */
    public String owner() {
      return claim.getRequest().getOwner();
    }

    /** Returns the id of its session. */
    public String session() {
      return claim.getSession();
    }

    /** Returns its token; 0 for a waiter. */
    public long token() {
      return claim.getToken();
    }

    /** Returns when it began to hold or to wait, by the replicated clock. */
    public Instant since() {
      return Instant.ofEpochMilli(claim.getSinceMillis());
    }

    /** Returns its value, if it leads an election. */
    public Optional<String> value() {
      return claim.getRequest().hasValue()
          ? Optional.of(claim.getRequest().getValue())
          : Optional.empty();
    }

    /** Returns whether its permit was {@linkplain Coordination#revoke(long) revoked}. */
    public boolean isRevoked() {
      return claim.getReleaseByMillis() != 0;
    }

    /** Returns the end of its lock delay, if that has begun. */
    public Optional<Instant> closedUntil() {
      long millis = claim.getClosedUntilMillis();
      return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    @Override
    public String toString() {
      return owner() + (token() == 0 ? "" : " token=" + token());
    }
  }
}

package io.github.multipaxos.benchmarks.state;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.replica.RecordMachine;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A state machine with many small entries, which times the copies that comparisons make. */
final class Accounts extends RecordMachine<Accounts.State, Accounts.Deposit, Integer> {

  /**
   * Set whenever a thread has gone through the whole state, as the library does to copy it. The
   * thread that reads a copy back does so too, but holds up no command.
   */
  private static final ThreadLocal<Boolean> WALKED = ThreadLocal.withInitial(() -> false);

  /** The accounts, and a component that only a walk past all of them reaches. */
  record State(Map<Long, Account> accounts, int endOfState) {
    @Override
    public int endOfState() {
      WALKED.set(true);
      return endOfState;
    }
  }

  record Account(String owner, long cents) {}

  /** Adds a cent to each of the first accounts, and opens those that are missing. */
  record Deposit(int accounts) {}

  private final boolean compares;
  private final transient List<Long> pauseNanos = new CopyOnWriteArrayList<>();
  private transient @Nullable Long beganNanos;

  Accounts(boolean compares) {
    super(new State(Map.of(), 0));
    this.compares = compares;
  }

  @Override
  public Integer apply(Deposit deposit, Moment at) {
    for (long id = 0; id < deposit.accounts(); id++) {
      state()
          .accounts()
          .merge(
              id,
              new Account("owner-" + id, 1),
              (old, more) -> new Account(old.owner(), old.cents() + 1));
    }
    return state().accounts().size();
  }

  /** The replica asks for the digest just before it copies the state, and again afterwards. */
  @Override
  public long digest() {
    long now = System.nanoTime();
    if (WALKED.get() && beganNanos != null) {
      pauseNanos.add(now - beganNanos);
    }
    WALKED.set(false);
    beganNanos = now;
    return compares ? super.digest() : NO_DIGEST;
  }

  /** The copy for a snapshot is not counted. */
  @Override
  public Snapshot snapshot() {
    beganNanos = null;
    return super.snapshot();
  }

  @Override
  public void onTime(Moment at) {
    beganNanos = null;
  }

  /** Returns for how long each copy so far has held up commands. Called by any thread. */
  List<Long> pauseNanos() {
    return List.copyOf(pauseNanos);
  }
}

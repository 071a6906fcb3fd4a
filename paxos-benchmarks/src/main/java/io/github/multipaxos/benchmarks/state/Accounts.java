package io.github.multipaxos.benchmarks.state;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.RecordMachine;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A state machine with many small entries, which times the copies that comparisons make. */
final class Accounts extends RecordMachine<Accounts.State, Accounts.Deposit, Integer> {

  /** Set whenever the library has gone through the whole state, as it does to copy it. */
  private static final AtomicBoolean WALKED = new AtomicBoolean();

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
  private final List<Long> pauseNanos = new CopyOnWriteArrayList<>();
  private @Nullable Long beganNanos;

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

  @Override
  public long digest() {
    WALKED.set(false);
    beganNanos = System.nanoTime();
    return compares ? super.digest() : NO_DIGEST;
  }

  /** The node asks for this right after a digest, and so after the copy that the replica makes. */
  @Override
  public int digestOnlyVersion() {
    if (WALKED.getAndSet(false) && beganNanos != null) {
      pauseNanos.add(System.nanoTime() - beganNanos);
      beganNanos = null;
    }
    return super.digestOnlyVersion();
  }

  /** Returns for how long each copy so far has held up commands. Called by any thread. */
  List<Long> pauseNanos() {
    return List.copyOf(pauseNanos);
  }
}

package io.github.multipaxos.table.store;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.Deadlines;

/**
 * Keeps a hidden timer for each session whose {@code onSessionEnd} has thrown (rule BD6). The
 * thread that applies uses it between two calls.
 */
public final class EndedSessions {

  /** The record with the hidden component. */
  public static final Class<?> TABLES = PaxosSessions.class;

  /** The stored name of these timers. */
  public static final String NAME = "paxos:ended";

  /** So many timers pass to a new command version in one request, so that none stalls. */
  private static final int RENEWED_PER_REQUEST = 1000;

  /** This name and these types are stored. */
  record PaxosSessions(@StoredName(NAME) Deadlines<PaxosEnd> ended) {}

  /**
   * The key of a timer.
   *
   * @param version the command version under which the call has been tried
   * @param slot the slot of the session's id, whose class the application's state may have too
   * @param index the index of that id
   */
  public record PaxosEnd(int version, long slot, int index, boolean hasExpired) {

    public SessionId session() {
      return new SessionId(slot, index);
    }

    @Override
    public String toString() {
      return session().toString();
    }
  }

  private final Store<?> store;
  private final Slot slot;

  public EndedSessions(Store<?> store) {
    this.store = store;
    this.slot = store.slotNamed(NAME);
  }

  @SuppressWarnings("unchecked") // the library passes only keys of the type PaxosEnd
  public Deadlines<Object> timers() {
    return (Deadlines<Object>) slot.view();
  }

  public Schema.Part part() {
    return slot.part();
  }

  /**
   * Makes the timers due that an earlier command version has parked. No command can reach them, and
   * the repair of a call comes with a new version.
   */
  public void renew(Moment at) {
    for (int left = RENEWED_PER_REQUEST;
        left > 0
            && store.firstKeyOf(slot.view()) instanceof PaxosEnd end
            && end.version < at.commandVersion();
        left--) {
      store.begin(/* mayWrite= */ true);
      long due = timers().deadlineMillis(end).orElseThrow();
      timers().cancel(end);
      timers()
          .schedule(
              new PaxosEnd(at.commandVersion(), end.slot, end.index, end.hasExpired),
              due == Timers.NONE ? at.timeMillis() : due);
      store.commit();
    }
  }
}

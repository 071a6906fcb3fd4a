package io.github.multipaxos.coordination;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.SessionStatus;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Granted;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one session holds and awaits. Passes the session's status and its events to the acquisitions
 * and registrations. Used in serial tasks.
 */
final class Holdings implements Follower.View {

  /** Twice what the cluster admits, which leaves room for those that are being released. */
  private static final int MAX_ACQUISITIONS = 20_000;

  private final Calls calls;
  private final ClientSession<Request, Reply> session;
  private final Map<Long, Acquisition> acquisitions = new LinkedHashMap<>();
  private final Map<String, NameOrder> orders = new HashMap<>();
  private final Map<Long, RegisteredEntry> entries = new LinkedHashMap<>();
  private @Nullable Follower follower;
  private boolean wasRefused;

  private Holdings(Calls calls, ClientSession<Request, Reply> session) {
    this.calls = calls;
    this.session = session;
  }

  /** Finds the holdings of the client's present session. */
  static final class Current {
    private final Calls calls;
    private @Nullable Holdings last;

    Current(Calls calls) {
      this.calls = calls;
    }

    Holdings get() {
      ClientSession<Request, Reply> session = calls.client().session();
      if (last == null || !last.session.equals(session)) {
        Holdings next = new Holdings(calls, session);
        session.onStatus(
            status -> {
              if (status == SessionStatus.JEOPARDY) {
                calls.serial().executeFirst(() -> next.onStatus(status));
              } else {
                calls.serial().execute(() -> next.onStatus(status));
              }
            });
        last = next;
      }
      return last;
    }
  }

  ClientSession<Request, Reply> session() {
    return session;
  }

  void add(Acquisition acquisition) {
    acquisitions.put(acquisition.id(), acquisition);
    if (session.status() == SessionStatus.ENDED) {
      onStatus(SessionStatus.ENDED);
    } else if (acquisitions.size() > MAX_ACQUISITIONS) {
      acquisition.fail(
          new RejectedException(
              ErrorCodes.TOO_MANY_PERMITS,
              "this client holds or awaits "
                  + MAX_ACQUISITIONS
                  + " permits already; release permits, then retry"));
    } else {
      order(acquisition.name()).add(acquisition);
    }
  }

  void remove(Acquisition acquisition) {
    acquisitions.remove(acquisition.id());
  }

  /** Returns the order of a name, which removes itself as soon as it has nothing to do. */
  NameOrder order(String name) {
    return orders.computeIfAbsent(
        name, any -> new NameOrder(calls, session, () -> orders.remove(name)));
  }

  /** Tells an entry if it is replaced, and when this session ends. */
  void add(long registration, RegisteredEntry entry) {
    entries.put(registration, entry);
    if (session.status() == SessionStatus.ENDED) {
      onStatus(SessionStatus.ENDED);
    } else {
      follow();
    }
  }

  void remove(long registration) {
    entries.remove(registration);
  }

  private void onStatus(SessionStatus status) {
    if (status == SessionStatus.ENDED) {
      RuntimeException why = session.end().orElseThrow();
      List<Acquisition> ended = List.copyOf(acquisitions.values());
      List<RegisteredEntry> lost = List.copyOf(entries.values());
      acquisitions.clear();
      orders.clear();
      entries.clear();
      stopFollowing();
      ended.forEach(it -> it.onSessionEnd(why));
      lost.forEach(RegisteredEntry::onSessionEnd);
    } else {
      List.copyOf(acquisitions.values()).forEach(it -> it.onStatus(status));
      List.copyOf(orders.values()).forEach(NameOrder::sendNext);
    }
  }

  /** A holder that may not watch learns of a revocation from the end of its session. */
  void followIfAllowed() {
    if (!wasRefused) {
      follow();
    }
  }

  /** Begins to watch the session's events. */
  void follow() {
    if (follower == null && session.status() != SessionStatus.ENDED) {
      String id = session.id().orElseThrow().toString();
      Request grants =
          Calls.request("").setListGrants(Request.ListGrants.newBuilder().setSession(id)).build();
      follower =
          new Follower(
              calls, after -> grants, CoordinationService.sessionEvents(id), calls.serial(), this);
      follower.load();
    }
  }

  private void stopFollowing() {
    if (follower != null) {
      follower.close();
      follower = null;
    }
  }

  @Override
  public void onLoaded(List<Answer<Reply>> pages) {
    pages.get(0).value().getRevokedList().forEach(this::onRevoked);
    pages.get(0).value().getGrantsList().forEach(this::onGranted);
  }

  @Override
  public void onEvents(long slot, List<Event> events) {
    for (Event event : events) {
      if (event.hasGranted()) {
        onGranted(event.getGranted());
      } else if (event.hasRevoked()) {
        onRevoked(event.getRevoked());
      } else if (event.hasReplaced()) {
        RegisteredEntry replaced = entries.remove(event.getReplaced());
        if (replaced != null) {
          replaced.onReplaced();
        }
      }
    }
  }

  private void onGranted(Granted granted) {
    Acquisition acquisition = acquisitions.get(granted.getAcquisition());
    if (acquisition != null) {
      acquisition.onGranted(granted.getToken());
    }
  }

  private void onRevoked(Granted revoked) {
    Acquisition acquisition = acquisitions.get(revoked.getAcquisition());
    if (acquisition != null) {
      acquisition.onRevoked();
    }
  }

  @Override
  public boolean mayPoll() {
    return true;
  }

  /** Without its events a waiter would wait forever, and then hold a permit without knowing it. */
  @Override
  public void onFailure(Throwable failure) {
    if (failure instanceof RefusedException) {
      wasRefused = true;
      stopFollowing();
      List.copyOf(acquisitions.values()).forEach(it -> it.failIfQueued(failure));
    }
  }
}

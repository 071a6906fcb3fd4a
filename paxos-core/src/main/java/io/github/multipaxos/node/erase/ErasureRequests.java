package io.github.multipaxos.node.erase;

import io.github.multipaxos.Erasure;
import io.github.multipaxos.ErasureOptions;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.state.erase.Erasures;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The calls of {@code erase} on this node that wait for their answers. */
public final class ErasureRequests {

  private static final int TIMEOUTS_TO_CONNECT = 2;
  private static final int TIMEOUTS_TO_REPORT = 10;

  private final Supplier<Erasures> known;
  private final Members members;
  private final Ticks ticks;
  private final long electionTicks;
  private final long operationTicks;
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private volatile @Nullable String closed;

  /**
   * What this node knows of the members. Called by any thread.
   *
   * @param absent the members to which it has no connection
   */
  public record Members(
      Supplier<ClusterConfiguration> configuration, Supplier<Set<NodeId>> absent) {}

  private final class Call {
    private final CompletableFuture<Erasure> result = new CompletableFuture<>();
    private final long beganTick = ticks.now();
    private final ErasureOptions options;
    private final long afterSlot;
    private @Nullable ErasureAnswer answer; // guarded by this
    private long requestedTick; // guarded by this

    Call(ErasureOptions options, long afterSlot) {
      this.options = options;
      this.afterSlot = afterSlot;
      this.requestedTick = beganTick;
    }

    /** Returns the slot of a request that serves this call, which may be another's; or 0. */
    long requestSlotIn(Erasures now) {
      long slot = options.includesSetAside() ? now.setAsideSlot() : now.slot();
      return slot > afterSlot ? slot : 0;
    }

    /** Returns the completion of the call, if it is due. */
    synchronized Optional<Runnable> completion() {
      Erasures now = known.get();
      long tick = ticks.now();
      if (answer == null && requestSlotIn(now) > 0) {
        answer = new ErasureAnswer(requestSlotIn(now), tick, TIMEOUTS_TO_REPORT * electionTicks);
        requestedTick = tick;
      }
      long waited = tick - requestedTick;
      if (answer == null) {
        return waited < operationTicks
            ? Optional.empty()
            : Optional.of(() -> result.completeExceptionally(notChosen()));
      }
      var peers =
          new ErasureAnswer.Peers(
              members.absent.get(), waited >= TIMEOUTS_TO_CONNECT * electionTicks);
      boolean isOverdue = tick - beganTick >= ticks.of(options.timeout());
      return answer
          .find(now, members.configuration.get(), peers, tick, isOverdue)
          .map(it -> () -> result.complete(it));
    }
  }

  public ErasureRequests(
      Supplier<Erasures> known, Members members, Ticks ticks, PaxosConfig config) {
    this.known = known;
    this.members = members;
    this.ticks = ticks;
    this.electionTicks = ticks.of(config.electionTimeout());
    this.operationTicks = ticks.of(config.operationTimeout());
  }

  /** Asks for the erasure of all that this node has applied, and more. Called by any thread. */
  public CompletableFuture<Erasure> add(ErasureOptions options, long appliedSlot) {
    Call call = new Call(options, appliedSlot);
    calls.add(call);
    String why = closed;
    if (why != null) {
      close(why);
    }
    return call.result;
  }

  private static PaxosException notChosen() {
    return new OutcomeUnknownException(
        ErrorCodes.DEADLINE,
        "the cluster has not taken up the erasure in time, but may still do so; it is safe to erase"
            + " again");
  }

  /** Sends the request of a call that has none in the log yet. Called by the protocol thread. */
  boolean sendWith(NoteSender sender, Ballot leader, long tick) {
    boolean isNeeded = false;
    boolean includesSetAside = false;
    for (Call call : calls) {
      if (call.requestSlotIn(known.get()) == 0) {
        isNeeded = true;
        includesSetAside |= call.options.includesSetAside();
      }
    }
    return isNeeded && sender.send(ErasureNote.request(includesSetAside), leader, tick);
  }

  /** Answers the calls that have no more to wait for. Called by any thread. */
  public void answer() {
    for (Call call : calls) {
      call.completion().filter(it -> calls.remove(call)).ifPresent(Runnable::run);
    }
  }

  /** Fails all calls, because the node has stopped. */
  public void close(String why) {
    closed = why;
    for (Call call = calls.poll(); call != null; call = calls.poll()) {
      call.result.completeExceptionally(
          new OutcomeUnknownException(
              ErrorCodes.STOPPED, why + "; the erasure may go on, and it is safe to erase again"));
    }
  }
}

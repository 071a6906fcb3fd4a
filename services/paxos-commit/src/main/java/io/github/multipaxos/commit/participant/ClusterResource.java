package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.commit.participant.ParticipantCommand.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that runs a {@link ParticipantMachine}, as a resource of transactions. Thread-safe; one
 * instance serves any number of transactions at a time, and the resolver.
 *
 * <pre>{@code
 * try (Transaction tx = commit.begin(timeout)) {
 *   east.add(tx.enlist("east"), new Change("ann", -30));
 *   west.add(tx.enlist("west"), new Change("bob", 30));
 *   tx.commit();
 * }
 * }</pre>
 *
 * <p>The commands of a branch stay in this process until it is prepared, and then travel as one
 * command of the cluster. They have no results, and a transaction does not read its own writes: put
 * conditions into the commands. A request is repeated until the timeout, after which the call fails
 * with {@code XAER_RMFAIL}. A vote of no is {@code XA_RBINTEGRITY}, with its reason as the message.
 *
 * @param <C> the application's command type
 */
public final class ClusterResource<C> implements XAResource {

  private final Exchange.Sender<C> sender;
  private final Duration timeout;

  /** The branches of which the cluster has not heard yet. Guarded by itself. */
  private final Map<BranchId, List<C>> unsent = new HashMap<>();

  /** From a recent reply. Any earlier value is safe; see {@link Branches}. */
  private volatile long ticket;

  private ClusterResource(Exchange.Sender<C> sender, Duration timeout) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("the timeout must be positive, was " + timeout);
    }
    this.sender = sender;
    this.timeout = timeout;
  }

  /**
   * Returns a resource that uses a member in this process. Each scan of a resolver is a command.
   *
   * @param timeout how long each call may wait for the cluster
   */
  public static <C, R> ClusterResource<C> of(
      PaxosNode<ParticipantCommand<C>, ParticipantReply<R>> node, Duration timeout) {
    Objects.requireNonNull(node, "node");
    return new ClusterResource<>(
        (request, left) -> (request.isUrgent() ? node.urgent() : node).propose(request, left),
        Objects.requireNonNull(timeout, "timeout"));
  }

  /** Returns a resource that uses a client of a {@link ParticipantService}, with its timeout. */
  public static <C, R> ClusterResource<C> of(
      PaxosClient<ParticipantCommand<C>, ParticipantReply<R>, ?> client) {
    return new ClusterResource<>(
        (request, left) ->
            request.kind() == Kind.LIST
                ? client.query(Consistency.LINEARIZABLE, request, left).thenApply(Answer::value)
                : client.exec(request, left),
        client.options().timeout());
  }

  /**
   * Returns a resource that reaches the cluster in another way, for instance through a {@code
   * SessionMachine} around the {@link ParticipantMachine}.
   *
   * @param propose has a command applied within a time, and fails as {@link PaxosNode#propose} does
   * @param timeout how long each call may wait for the cluster
   */
  public static <C, R> ClusterResource<C> over(
      BiFunction<ParticipantCommand<C>, Duration, CompletableFuture<ParticipantReply<R>>> propose,
      Duration timeout) {
    return new ClusterResource<>(propose::apply, timeout);
  }

  /**
   * Adds a command to a branch. It must not be changed afterwards.
   *
   * @param branch the result of {@code Transaction.enlist} for this resource
   * @throws IllegalStateException if the branch is of another resource, or is no longer open
   */
  public void add(Xid branch, C command) {
    Objects.requireNonNull(command, "the command is null");
    BranchId id = BranchId.of(branch);
    synchronized (unsent) {
      List<C> work = unsent.get(id);
      if (work == null) {
        throw new IllegalStateException(
            "the branch "
                + id
                + " is not open in this resource; pass the result of enlist(…) with the name of"
                + " this resource, before the transaction ends");
      }
      work.add(command);
    }
  }

  @Override
  public void start(Xid xid, int flags) throws XAException {
    BranchId branch = id(xid);
    synchronized (unsent) {
      if (flags != TMNOFLAGS) {
        requireOpen(branch);
      } else if (unsent.putIfAbsent(branch, new ArrayList<>()) != null) {
        throw failure(XAException.XAER_DUPID, "the branch " + branch + " is open already");
      }
    }
  }

  @Override
  public void end(Xid xid, int flags) throws XAException {
    synchronized (unsent) {
      requireOpen(id(xid));
    }
  }

  @Override
  public int prepare(Xid xid) throws XAException {
    return vote(Kind.PREPARE, id(xid)) ? XA_OK : XA_RDONLY;
  }

  /** Sends the commands of a branch and requires a yes. Returns false if it has none. */
  private boolean vote(Kind kind, BranchId branch) throws XAException {
    List<C> work;
    synchronized (unsent) {
      requireOpen(branch);
      work = Objects.requireNonNull(unsent.remove(branch));
    }
    if (work.isEmpty()) {
      return false;
    }
    Exchange<C> exchange = new Exchange<>(sender, timeout);
    Replies.Step<?> reply;
    try {
      reply = step(exchange, ParticipantCommand.prepare(kind, branch, ticket, work));
      // With a new ticket, a branch that a lost request has prepared could be prepared again.
      while (reply.outcome() == Outcome.STALE && !exchange.hasLostReply() && exchange.hasTime()) {
        reply = step(exchange, ParticipantCommand.prepare(kind, branch, reply.ticket(), work));
      }
    } catch (XAException e) {
      throw exchange.hasLostReply()
          ? e
          : Exchange.failure(XAException.XA_RBOTHER, String.valueOf(e.getMessage()), e.getCause());
    }
    if (reply.outcome() != (kind == Kind.PREPARE ? Outcome.PREPARED : Outcome.COMMITTED)) {
      throw refusal(reply, kind == Kind.PREPARE_AND_COMMIT && exchange.hasLostReply());
    }
    return true;
  }

  private static XAException refusal(Replies.Step<?> reply, boolean mayHaveCommitted) {
    return switch (reply.outcome()) {
      case REFUSED ->
          failure(
              XAException.XA_RBINTEGRITY,
              reply.reason().isEmpty() ? "the state machine has voted no" : reply.reason());
      case FULL ->
          failure(
              XAException.XA_RBTRANSIENT,
              "the cluster holds at most "
                  + Branches.MAX_PREPARED
                  + " prepared branches, with "
                  + (Branches.MAX_BYTES >> 20)
                  + " MiB of commands; retry later, and check that a resolver has this resource");
      case STALE ->
          mayHaveCommitted
              ? failure(XAException.XAER_RMFAIL, "the cluster no longer knows the outcome")
              : failure(XAException.XA_RBTIMEOUT, "the prepare arrived too late; retry");
      case ROLLED_BACK, BARRED ->
          failure(XAException.XA_RBROLLBACK, "the branch has been rolled back meanwhile");
      case PREPARED, COMMITTED, UNKNOWN ->
          failure(XAException.XAER_PROTO, "the Xid has been used before; use each only once");
    };
  }

  @Override
  public void commit(Xid xid, boolean onePhase) throws XAException {
    BranchId branch = id(xid);
    if (onePhase) {
      vote(Kind.PREPARE_AND_COMMIT, branch);
      return;
    }
    Outcome outcome = finish(Kind.COMMIT, branch);
    if (outcome == Outcome.ROLLED_BACK) {
      throw failure(XAException.XA_HEURRB, "the branch " + branch + " has been rolled back");
    } else if (outcome != Outcome.COMMITTED) {
      throw notPrepared(branch);
    }
  }

  @Override
  public void rollback(Xid xid) throws XAException {
    BranchId branch = id(xid);
    synchronized (unsent) {
      if (unsent.remove(branch) != null) {
        return;
      }
    }
    // No heuristic outcome: a resolver with an old scan asks this after a normal commit.
    if (finish(Kind.ROLLBACK, branch) == Outcome.COMMITTED) {
      throw notPrepared(branch);
    }
  }

  private Outcome finish(Kind kind, BranchId branch) throws XAException {
    return step(new Exchange<>(sender, timeout), ParticipantCommand.end(kind, branch)).outcome();
  }

  private Replies.Step<?> step(Exchange<C> exchange, ParticipantCommand<C> request)
      throws XAException {
    Replies.Step<?> reply = (Replies.Step<?>) exchange.send(request);
    ticket = reply.ticket();
    return reply;
  }

  /** Returns all prepared branches at the start of a scan, oldest first. It is linearizable. */
  @Override
  public Xid[] recover(int flags) throws XAException {
    if ((flags & TMSTARTRSCAN) == 0) {
      return new Xid[0];
    }
    ParticipantReply<?> reply = new Exchange<>(sender, timeout).send(ParticipantCommand.list());
    return ((Replies.Listing<?>) reply).prepared().toArray(new Xid[0]);
  }

  /** Does nothing, because the cluster forgets outcomes by itself. */
  @Override
  public void forget(Xid xid) {}

  @Override
  public boolean isSameRM(XAResource other) {
    return equals(other);
  }

  @Override
  public int getTransactionTimeout() {
    return 0;
  }

  @Override
  public boolean setTransactionTimeout(int seconds) {
    return false;
  }

  private void requireOpen(BranchId branch) throws XAException {
    if (!unsent.containsKey(branch)) {
      throw failure(XAException.XAER_NOTA, "the branch " + branch + " is not open");
    }
  }

  private static BranchId id(@Nullable Xid xid) throws XAException {
    if (xid == null) {
      throw failure(XAException.XAER_INVAL, "the Xid is null");
    }
    try {
      return BranchId.of(xid);
    } catch (IllegalArgumentException e) {
      throw Exchange.failure(XAException.XAER_INVAL, String.valueOf(e.getMessage()), e);
    }
  }

  private static XAException notPrepared(BranchId branch) {
    return failure(XAException.XAER_NOTA, "the branch " + branch + " is not prepared");
  }

  private static XAException failure(int code, String message) {
    return Exchange.failure(code, message, null);
  }
}

package io.github.multipaxos.node.client;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.Inbox;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.client.PendingOperation.EndListener;
import io.github.multipaxos.node.identity.VotingAdmission;
import io.github.multipaxos.node.observe.Stopwatch;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.GrantMark;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.protocol.step.Outcome;
import io.github.multipaxos.retry.Failures;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Accepts proposals and reads from the threads of the application. Encodes commands, applies the
 * {@link OperationLimiter} limits and {@link Admission}, and completes the future of each operation
 * with a result, a {@link RejectedException} or an {@link OutcomeUnknownException} (rule C1).
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class ClientOperations<C, R> {

  /**
   * The error message for a proposal or read made from inside the state machine or a query. Such
   * calls are rejected because {@code apply} runs on every replica and again on log replay, so the
   * call would be repeated each time.
   */
  public static final String PROPOSED_INSIDE =
      "propose() or read() was called from inside the state machine or a query. Every replica"
          + " applies each command, and does so again when it replays its log: use the state directly, or"
          + " return a result and let the caller propose the next command";

  private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

  private final Codec<C> codec;
  private final boolean isWitness;
  private final Identity self;
  private final PaxosConfig config;
  private final Ticks ticks;
  private final int defaultTicks; // the conversion divides, which shows with small commands
  private final Inbox inbox;
  private final ProposalQueue<R> queue;
  private final ProposalScreen<R> screen;
  private final Supplier<SortedSet<NodeId>> awaited;
  private final BooleanSupplier isUnfounded;
  private final BooleanSupplier isFounding;
  private final UserCode userCode;
  private final EndListener proposalEnds;
  private final EndListener readEnds;
  private final OperationLimiter limiter;
  private final Admissions admissions;
  private final PendingOperations<PendingOperation<R>> proposals;
  private final PendingOperations<ReadOperation<?>> reads;
  private volatile MembershipStatus memberStatus = MembershipStatus.MEMBER;
  private volatile boolean hasGrantNotes;

  /**
   * Creates an instance with no pending operations.
   *
   * @param awaited returns the members that must still {@linkplain VotingAdmission confirm} this
   *     node's data directory before it may vote
   * @param isUnfounded returns whether this node waits for a permit to found a cluster (rule N16)
   * @param isFounding returns whether operations wait for the upgrade of the cluster (rule M12)
   */
  public ClientOperations(
      NodeSettings<C, ?> settings,
      Identity self,
      Ticks ticks,
      Inbox inbox,
      OperationLimiter limiter,
      UserCode userCode,
      Stopwatch stopwatch,
      Supplier<SortedSet<NodeId>> awaited,
      BooleanSupplier isUnfounded,
      BooleanSupplier isFounding) {
    this.codec = settings.codec();
    this.isWitness = settings.isWitness();
    this.self = self;
    this.config = settings.config();
    this.awaited = awaited;
    this.isUnfounded = isUnfounded;
    this.isFounding = isFounding;
    this.userCode = userCode;
    this.proposalEnds = stopwatch::proposalEnds;
    this.readEnds = stopwatch::readEnds;
    this.ticks = ticks;
    this.defaultTicks = ticks.of(bounded(config.operationTimeout()));
    this.inbox = inbox;
    this.limiter = limiter;
    this.proposals = new PendingOperations<>(limiter);
    this.reads = new PendingOperations<>(limiter);
    this.queue = new ProposalQueue<>(self, config.batchBytes(), proposals, inbox);
    Supplier<PaxosException> timedOut =
        () -> failureOf(new Outcome.Rejected(0, Outcome.RejectedCode.DEADLINE));
    this.screen = new ProposalScreen<>(queue, proposals, timedOut);
    this.admissions =
        new Admissions(self, config, ticks, inbox, limiter, timedOut, this::readFailure);
  }

  public Admissions admissions() {
    return admissions;
  }

  /**
   * Updates this node's membership status from the given configuration. Called during node startup,
   * and afterwards only by the protocol thread.
   */
  public void onMembers(ClusterConfiguration members) {
    memberStatus = MembershipStatus.of(self.node(), members);
    hasGrantNotes = LevelRules.of(members.versions()).hasGrantNotes();
  }

  public PendingOperations<PendingOperation<R>> proposals() {
    return proposals;
  }

  public PendingOperations<ReadOperation<?>> reads() {
    return reads;
  }

  /**
   * Submits a command. An urgent one is sent at once, whatever waits for admission. So is one with
   * a grant, which would lose that grant if it were shed or overtaken (rule C12).
   */
  public CompletableFuture<R> propose(
      C command, Duration wanted, boolean isUrgent, @Nullable GrantMark mark) {
    if (isWitness || userCode.proposesInside()) {
      return rejected(proposalEnds, isWitness ? noStateMachine() : proposedInside());
    }
    if (memberStatus.isRemoved()) {
      return rejected(proposalEnds, memberStatus.removed());
    }
    if (mark != null && !hasGrantNotes) {
      return rejected(proposalEnds, noGrantNotes());
    }
    Duration timeout = bounded(wanted);
    Admission admission = admissions.commands();
    boolean passes = isUrgent || mark != null;
    if (!passes && admission.sheds(timeout.toNanos())) { // before the work of encoding
      return rejected(proposalEnds, admissions.overloaded());
    }
    byte[] payload;
    try {
      payload = Failures.encode(codec, command);
    } catch (PaxosException e) {
      return CompletableFuture.failedFuture(e);
    }
    if (payload.length > config.maxCommandBytes()) {
      return rejected(proposalEnds, tooLarge(payload.length));
    }
    int bytes = Math.max(1, payload.length);
    RejectedException refusal = limiter.tryAcquire(bytes, passes);
    if (refusal != null) {
      admission.onRefusal(refusal, timeout.toNanos());
      return rejected(proposalEnds, refusal);
    }
    long now = ticks.nanos(); // read once, because reading the clock is expensive
    PendingOperation<R> operation =
        new PendingOperation<>(bytes, now, timeout, userCode, proposalEnds);
    int timeoutTicks = timeout.equals(config.operationTimeout()) ? defaultTicks : ticks.of(timeout);
    long deadlineTick = ticks.at(now) + timeoutTicks;
    if (isUrgent) {
      operation.setUrgent();
    }
    operation.setMark(mark);
    if (passes || admission.tryEnter(operation)) {
      queue.add(operation, payload, deadlineTick);
    } else {
      admission.await(operation, () -> queue.add(operation, payload, deadlineTick));
    }
    return operation.future();
  }

  public ProposalScreen<R> screen() {
    return screen;
  }

  /** Has a command that the replicas have dropped checked and proposed again (rule C8). */
  public void proposeAgain(long sequence, ByteBuffer payload) {
    PendingOperation<R> operation = proposals.get(sequence);
    if (operation != null) {
      Duration left = Duration.ofNanos(operation.remainingNanos(ticks.nanos()));
      screen.keep(sequence, Codec.bytes().decode(payload), deadlineTick(bounded(left)));
    }
  }

  /**
   * Completes when this node has applied all that is chosen now. It is a read that no statistic
   * counts, and that no limit rejects, because the commands that wait for it may have reached one.
   */
  public CompletableFuture<?> catchUp() {
    Duration timeout = bounded(config.operationTimeout());
    ReadOperation<Moment> operation =
        new ReadOperation<>(at -> at, ticks.nanos(), timeout, userCode, (began, failure) -> {});
    operation.setInternal();
    limiter.acquire();
    inbox.put(new Event.ReadRequested(reads.add(operation), deadlineTick(timeout)));
    return operation.future();
  }

  private <T> CompletableFuture<T> rejected(EndListener listener, RejectedException rejection) {
    listener.onEnd(ticks.nanos(), rejection);
    return CompletableFuture.failedFuture(rejection);
  }

  /** Returns the rejection of a command whose grant no longer counts (rule C12). */
  public static RejectedException grantEnded() {
    return new RejectedException(
        ErrorCodes.NOT_LEADING,
        "the command was not applied, because its grant has ended: the term of this leader is over,"
            + " or an earlier command with a grant has failed; let the task return");
  }

  private static RejectedException noGrantNotes() {
    return new RejectedException(
        ErrorCodes.UNREADABLE_COMMAND,
        "a command with a grant needs level 15; wait until the cluster has upgraded itself, or run"
            + " 'paxos members upgrade'");
  }

  private static RejectedException proposedInside() {
    return new RejectedException(ErrorCodes.INSIDE_STATE_MACHINE, PROPOSED_INSIDE);
  }

  /**
   * Returns the exception with which a witness rejects all commands, reads and snapshot requests.
   */
  public RejectedException noStateMachine() {
    return new RejectedException(
        ErrorCodes.WITNESS,
        "node "
            + self.node()
            + " is a witness: it votes, but has no state machine; use another member");
  }

  private RejectedException tooLarge(int bytes) {
    return new RejectedException(
        ErrorCodes.TOO_LARGE,
        "the command has "
            + bytes
            + " bytes, the limit is "
            + config.maxCommandBytes()
            + "; split it, or raise maxCommandBytes on every node");
  }

  /**
   * Submits a read, whose query runs once the local state is recent enough for the requested
   * consistency level. A {@link Consistency#LOCAL} read bypasses the protocol thread: this method
   * passes the read's operation number to the {@code local} callback, which queues the query.
   */
  public <T> CompletableFuture<T> read(
      Consistency consistency,
      Function<Moment, T> query,
      Duration wanted,
      boolean isUrgent,
      LongConsumer local) {
    if (isWitness || userCode.proposesInside()) {
      return rejected(readEnds, isWitness ? noStateMachine() : proposedInside());
    }
    if (memberStatus.isRemoved() && consistency != Consistency.LOCAL) {
      return rejected(readEnds, memberStatus.removed());
    }
    Duration timeout = bounded(wanted);
    Admission admission = admissions.reads(consistency);
    if (!isUrgent && admission.sheds(timeout.toNanos())) {
      return rejected(readEnds, admissions.overloaded());
    }
    RejectedException refusal = limiter.tryAcquire(0, isUrgent);
    if (refusal != null) {
      admission.onRefusal(refusal, timeout.toNanos());
      return rejected(readEnds, refusal);
    }
    long now = ticks.nanos();
    ReadOperation<T> operation = new ReadOperation<>(query, now, timeout, userCode, readEnds);
    long deadlineTick = ticks.at(now) + ticks.of(timeout);
    if (isUrgent || admission.tryEnter(operation)) {
      send(operation, consistency, deadlineTick, local);
    } else {
      admission.await(operation, () -> send(operation, consistency, deadlineTick, local));
    }
    return operation.future();
  }

  private void send(
      ReadOperation<?> read, Consistency consistency, long deadlineTick, LongConsumer local) {
    long number = reads.add(read);
    if (consistency == Consistency.LOCAL) {
      Window window = read.measuredBy();
      if (window != null) {
        window.onDue(read);
      }
      local.accept(number);
    } else {
      inbox.putRead(readEvent(consistency, number, deadlineTick));
    }
  }

  private Event.ClientRead readEvent(Consistency consistency, long number, long deadlineTick) {
    if (consistency instanceof Consistency.AtMostStale stale) {
      return new Event.StaleReadRequested(number, deadlineTick, ticks.within(bounded(stale.age())));
    }
    return consistency == Consistency.LEASE
        ? new Event.LeasedReadRequested(number, deadlineTick)
        : new Event.ReadRequested(number, deadlineTick);
  }

  /**
   * Reads the clock, and returns whether a leader lease that expires at the start of {@code
   * endTick} is still valid (rule R8).
   */
  public boolean isLeaseValid(long endTick) {
    return ticks.now() < endTick;
  }

  /**
   * Retries a lease read as a read-index read, because the lease expired before the query finished
   * (rule R8).
   */
  public void retryWithoutLease(long number, ReadOperation<?> read) {
    Duration left = Duration.ofNanos(read.remainingNanos(ticks.nanos()));
    inbox.put(new Event.ReadRequested(number, deadlineTick(bounded(left))));
  }

  /** Limits a timeout to one year, because a deadline in nanoseconds would otherwise overflow. */
  private static Duration bounded(Duration timeout) {
    if (timeout.isNegative()) {
      return Duration.ZERO;
    }
    return timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT;
  }

  private long deadlineTick(Duration timeout) {
    return ticks.now() + ticks.of(timeout);
  }

  /**
   * Fails the futures of rejected proposals, proposals with an unknown outcome, and timed-out
   * reads.
   */
  public void reportFailures(Effects effects) {
    if (effects.outcomes().isEmpty() && effects.failedReads().isEmpty()) {
      return;
    }
    for (Outcome outcome : effects.outcomes()) {
      proposals.fail(outcome.sequence(), () -> failureOf(outcome));
    }
    RejectedException stopped = limiter.refusal();
    for (Long read : effects.failedReads()) {
      reads.fail(read, stopped == null ? this::readFailure : () -> stopped);
    }
  }

  private PaxosException failureOf(Outcome outcome) {
    if (outcome instanceof Outcome.Rejected rejected) {
      return switch (rejected.reason()) {
        case OVERLOADED ->
            new RejectedException(
                ErrorCodes.OVERLOADED,
                "the leader has too many commands in flight; retry after a pause",
                config.retransmit());
        case DEADLINE ->
            new RejectedException(
                ErrorCodes.DEADLINE,
                "the command timed out before a leader took it; " + timeoutAdvice());
        case STOPPED ->
            new RejectedException(
                ErrorCodes.STOPPED, "the node closed before a leader took the command");
        case GRANT_ENDED -> grantEnded();
      };
    }
    return switch (((Outcome.Unknown) outcome).reason()) {
      case DEADLINE ->
          new OutcomeUnknownException(
              ErrorCodes.DEADLINE,
              "the command timed out; it may have been applied, or may still be applied");
      case LEADER_CHANGED ->
          new OutcomeUnknownException(
              ErrorCodes.LEADER_CHANGED,
              "the leader that had the command was replaced, and the new leader has too many"
                  + " commands in flight, or the command had a grant");
      case STOPPED ->
          new OutcomeUnknownException(
              ErrorCodes.STOPPED, "the node closed while the command was in flight");
    };
  }

  private PaxosException readFailure() {
    return new RejectedException(
        ErrorCodes.DEADLINE,
        "the read timed out before a leader confirmed it, or behind a busy state machine; "
            + timeoutAdvice());
  }

  /**
   * Returns the troubleshooting advice to include in the exception when an operation times out. A
   * node with a new data directory may not vote until all other members have confirmed the
   * directory (rule N4); until then, the advice lists the members that have not done so.
   */
  private String timeoutAdvice() {
    if (isUnfounded.getAsBoolean()) {
      return "this node has no data, and waits for an operator; its status says what to do";
    }
    String problem = memberStatus.problem();
    if (!problem.isEmpty()) {
      return problem;
    }
    Optional<String> shortage = limiter.shortage();
    if (shortage.isPresent()) {
      return "use another node until this one can write to its log again: " + shortage.get();
    }
    SortedSet<NodeId> missing = awaited.get();
    return missing.isEmpty()
        ? (isFounding.getAsBoolean()
                ? "the cluster is being founded or upgraded, and the status of this node says what it waits for: use whenReady(), and "
                : "")
            + "check that a majority of the members is up and connected"
        : "this node's data directory is new, and the node may not vote until every other member"
            + " has confirmed it; start the missing members or check their connections: "
            + missing;
  }

  /**
   * Fails the operations that are past their deadline by more than a grace period. This is the
   * watchdog's fallback for when the protocol thread, which normally enforces deadlines, is
   * blocked.
   */
  public void failOverdue() {
    if (limiter.operations() == 0) {
      return; // saves the search of tables, which stay large
    }
    long grace = config.tick().toNanos() * 3 + Duration.ofMillis(100).toNanos();
    long now = ticks.nanos();
    proposals.failOverdue(
        now, grace, () -> failureOf(new Outcome.Unknown(0, Outcome.UnknownCode.DEADLINE)));
    reads.failOverdue(now, grace, this::readFailure);
  }

  /** Empties the inbox at shutdown, and rejects the proposals in it. */
  public void rejectWaiting(String why) {
    admissions.close(() -> new RejectedException(ErrorCodes.STOPPED, why));
    queue.rejectWaiting(() -> new RejectedException(ErrorCodes.STOPPED, why));
    screen.rejectAll(() -> new RejectedException(ErrorCodes.STOPPED, why));
  }

  /** Fails all operations in flight, and rejects all later ones. */
  public void failAll(String why) {
    admissions.close(() -> new RejectedException(ErrorCodes.STOPPED, why));
    proposals.failAll(() -> new OutcomeUnknownException(ErrorCodes.STOPPED, why));
    reads.failAll(() -> new RejectedException(ErrorCodes.STOPPED, why));
  }

  public boolean isIdle() {
    return admissions.isEmpty() && proposals.isEmpty() && reads.isEmpty();
  }
}

package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;
import io.github.multipaxos.commit.participant.ParticipantCommand.Kind;
import io.github.multipaxos.failure.NotSkippable;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a {@link Participant}, and keeps its prepared branches as replicated state. For new
 * clusters only: its commands and snapshots differ from those of the wrapped state machine. For a
 * service with remote clients, see {@link ParticipantService}.
 *
 * <pre>{@code
 * var machine = new ParticipantMachine<>(new Accounts(), Change.CODEC);
 * var node = PaxosNode.builder(machine, ParticipantCommand.codec(Change.CODEC))…start();
 * long balance = node.propose(ParticipantCommand.of(deposit)).join().result();
 * }</pre>
 *
 * <p>A step of a transaction takes effect once, however late or often it arrives, and needs no
 * session. A prepared branch never expires; a coordinator or a resolver ends it. At most 1,000
 * branches with 16 MiB of commands are prepared at a time, and further ones are refused.
 *
 * <p>The calls of {@link OwningStateMachine} are passed on if the participant implements it. Give
 * the participant a {@link #digest}: the wrapping makes replicas compare its results less deeply.
 *
 * @param <C> the application's command type
 * @param <R> the application's result type
 */
public final class ParticipantMachine<C, R> extends Wrapper.Described
    implements OwningStateMachine<ParticipantCommand<C>, ParticipantReply<R>> {

  private final Participant<C, R> machine;
  private final @Nullable OwningStateMachine<C, R> owner;
  private final Codec<C> codec;
  private Branches branches = new Branches();

  /**
   * Creates a state machine without branches.
   *
   * @param commands serializes prepared commands, which are in snapshots
   */
  public ParticipantMachine(Participant<C, R> machine, Codec<C> commands) {
    this.machine = Objects.requireNonNull(machine, "machine");
    this.owner = asOwner(machine);
    this.codec = Objects.requireNonNull(commands, "commands");
  }

  private static <C, R> @Nullable OwningStateMachine<C, R> asOwner(StateMachine<C, R> machine) {
    return machine instanceof OwningStateMachine<C, R> owning ? owning : null;
  }

  @Override
  public ParticipantReply<R> apply(ParticipantCommand<C> command, Moment at) {
    return switch (command.kind()) {
      case PLAIN -> new Replies.Plain<>(machine.apply(command.commands().get(0), at));
      case LIST -> listing();
      case PREPARE, PREPARE_AND_COMMIT -> prepare(command, at);
      case COMMIT, ROLLBACK -> step(decide(command, at), "");
    };
  }

  private Outcome decide(ParticipantCommand<C> decision, Moment at) {
    BranchId branch = decision.branch();
    try {
      return decision.kind() == Kind.COMMIT ? commit(branch, at) : rollback(branch, at);
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
      throw new DecisionFailure(decision.kind() + " of branch " + branch + " threw " + e, e);
    }
  }

  /**
   * Keeps the node from offering to skip a decision: the branch would stay prepared, and a resolver
   * would send the decision again.
   */
  private static final class DecisionFailure extends IllegalStateException implements NotSkippable {
    private static final long serialVersionUID = 1L;

    DecisionFailure(String message, Throwable cause) {
      super(message, cause);
    }
  }

  @Override
  public ParticipantReply<R> apply(ParticipantCommand<C> command, SessionId session, Moment at) {
    return owner != null && command.kind() == Kind.PLAIN
        ? new Replies.Plain<>(owner.apply(command.commands().get(0), session, at))
        : apply(command, at);
  }

  ParticipantReply<R> listing() {
    return new Replies.Listing<>(branches.prepared());
  }

  /** A refusal is remembered too, or a later copy of the request could get another vote. */
  private ParticipantReply<R> prepare(ParticipantCommand<C> request, Moment at) {
    BranchId branch = request.branch();
    Outcome known = branches.outcome(branch);
    if (known != Outcome.UNKNOWN) {
      return step(known, "");
    } else if (!branches.accepts(request.ticket())) {
      return step(Outcome.STALE, "");
    }
    List<Bytes> work =
        request.commands().stream().map(it -> Bytes.wrap(codec.encode(it).clone())).toList();
    if (!branches.hasRoomFor(work)) {
      return step(branches.end(branch, Outcome.FULL), "");
    }
    for (int i = 0; i < work.size(); i++) {
      Optional<String> refusal = machine.prepare(request.commands().get(i), at).refusal();
      if (refusal.isPresent()) {
        release(work.subList(0, i), at);
        return step(branches.end(branch, Outcome.REFUSED), refusal.get());
      }
    }
    branches.add(branch, work);
    return step(request.kind() == Kind.PREPARE ? Outcome.PREPARED : commit(branch, at), "");
  }

  private Outcome commit(BranchId branch, Moment at) {
    Outcome known = branches.outcome(branch);
    if (known != Outcome.PREPARED) {
      return known;
    }
    for (Bytes command : branches.remove(branch)) {
      machine.commit(codec.decode(command.buffer()), at);
    }
    return branches.end(branch, Outcome.COMMITTED);
  }

  private Outcome rollback(BranchId branch, Moment at) {
    Outcome known = branches.outcome(branch);
    if (known == Outcome.PREPARED) {
      release(branches.remove(branch), at);
      return branches.end(branch, Outcome.ROLLED_BACK);
    }
    return known == Outcome.UNKNOWN ? branches.end(branch, Outcome.BARRED) : known;
  }

  private void release(List<Bytes> work, Moment at) {
    for (int i = work.size() - 1; i >= 0; i--) {
      machine.rollback(codec.decode(work.get(i).buffer()), at);
    }
  }

  private ParticipantReply<R> step(Outcome outcome, String reason) {
    return new Replies.Step<>(outcome, reason, branches.ticket());
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    if (owner != null) {
      owner.onSessionEnd(session, hasExpired, at);
    }
  }

  @Override
  public void onTime(Moment at) {
    if (owner != null) {
      owner.onTime(at);
    }
  }

  @Override
  public long nextDeadlineMillis() {
    return owner == null ? Timers.NONE : owner.nextDeadlineMillis();
  }

  @Override
  public Snapshot snapshot() {
    Snapshot own = branches.snapshot();
    Snapshot inner = machine.snapshot();
    return out -> {
      own.writeTo(out);
      inner.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    Branches restored = Branches.read(new DataInputStream(in));
    machine.restore(in);
    branches = restored;
  }

  /** Returns the participant's digest combined with that of the branches, if it has one. */
  @Override
  public long digest() {
    return digestAround(machine.digest());
  }

  private long digestAround(long inner) {
    return inner == NO_DIGEST ? NO_DIGEST : inner * 0x9e3779b97f4a7c15L + branches.digest();
  }

  @Override
  public int digestVersion() {
    return machine.digestVersion();
  }

  @Override
  public int digestOnlyVersion() {
    return machine.digestOnlyVersion();
  }

  @Override
  public int newestCommandVersion() {
    return machine.newestCommandVersion();
  }

  @Override
  public StateMachine<?, ?> innermost() {
    return machine.innermost();
  }

  @Override
  protected Wrapper describe() {
    return new Wrapper("participant", machine, this::digestAround);
  }
}

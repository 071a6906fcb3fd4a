package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.examples.kv.store.KvCodec;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.KvSessions;
import io.github.multipaxos.examples.kv.store.KvStateMachine;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.Replies;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.node.base.NodeStatus;
import io.github.multipaxos.node.observe.Details;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.spi.Traffic;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A store with a single replica and without a consensus protocol. Executes operations immediately
 * on the caller's thread. While operations are held, the test decides when and in which order they
 * are executed.
 */
final class FakeStore implements KvStore {

  static final NodeId SELF = NodeId.of(2);
  static final Ballot BALLOT = new Ballot(7, NodeId.of(3));
  static final Members MEMBERS = Members.parse("1=a:1,2=b:2,3=c:3");

  private static final ClusterConfiguration CONFIGURATION =
      ClusterConfiguration.first(MEMBERS.ids());

  private final KvStateMachine machine = new KvStateMachine();
  private final SessionMachine<KvCommand, Reply> sessions = KvSessions.around(machine);
  private final KvCodec codec = new KvCodec();
  private final List<Consistency> consistencies = new ArrayList<>();
  private final Deque<Runnable> held = new ArrayDeque<>();
  private final List<Duration> timeouts = new ArrayList<>();
  private SortedMap<NodeId, ConfiguredMember> wanted = CONFIGURATION.members();
  private boolean holdsProposals;
  private boolean holdsReads;
  private RuntimeException failure;
  private long slot;
  private long proposals;
  private long passedMillis;

  @Override
  public synchronized CompletableFuture<Reply> propose(KvCommand command, Duration timeout) {
    proposals++;
    timeouts.add(timeout);
    ByteBuffer bytes = ByteBuffer.wrap(codec.encode(command));
    return execute(holdsProposals, () -> machine.apply(codec.decode(bytes), moment(++slot)));
  }

  @Override
  public synchronized CompletableFuture<SessionReply<Reply>> propose(
      SessionCommand<KvCommand> command, Duration timeout) {
    proposals++;
    timeouts.add(timeout);
    ByteBuffer bytes = ByteBuffer.wrap(KvSessions.codec().encode(command));
    return execute(
        holdsProposals, () -> sessions.apply(KvSessions.codec().decode(bytes), moment(++slot)));
  }

  @Override
  public synchronized CompletableFuture<Reply> read(
      List<Query> queries, Consistency consistency, Duration timeout) {
    timeouts.add(timeout);
    consistencies.add(consistency);
    return execute(holdsReads, () -> machine.answer(queries, moment(slot)));
  }

  @Override
  public CompletableFuture<Reply> changeMembers(Consumer<MembershipEdit> change, Duration timeout) {
    MembershipEdit edit = new MembershipEdit(CONFIGURATION);
    try {
      change.accept(edit);
      wanted = edit.wanted().members();
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(
          new RejectedException(ErrorCodes.MEMBERS_UNCHANGED, e.getMessage()));
    }
    return CompletableFuture.completedFuture(Replies.OK);
  }

  /**
   * Returns the members that the last change requested, for instance {@code 1=voter, 2=learner}.
   */
  String wantedMembers() {
    return wanted.entrySet().stream()
        .map(it -> it.getKey() + "=" + kindOf(it.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String kindOf(ConfiguredMember member) {
    return member.isWitness() ? "witness" : member.kind().name().toLowerCase(Locale.ROOT);
  }

  @Override
  public synchronized CompletableFuture<ReplicaReport> report() {
    NodeDetails status =
        Details.of(
            new NodeStatus(
                new Identity(new ClusterId("test"), SELF, 11, Boots.latest(1, 7)),
                Role.FOLLOWER,
                Optional.of(BALLOT.node()),
                BALLOT,
                slot + 1,
                slot + 1,
                slot,
                0,
                Optional.empty(),
                0,
                0,
                CONFIGURATION,
                new TreeMap<>(
                    Map.of(
                        NodeId.of(3),
                        new PeerStatus(
                            "c:3", false, Optional.empty(), OptionalLong.of(17), Traffic.NONE))),
                new TreeMap<>(),
                new TreeSet<>(List.of(NodeId.of(1))),
                Duration.ZERO,
                Duration.ZERO,
                Optional.empty(),
                0,
                Optional.of(Duration.ofDays(29)),
                Optional.empty()));
    return CompletableFuture.completedFuture(
        new ReplicaReport(status, MEMBERS, machine.summary(moment(slot))));
  }

  private <T> CompletableFuture<T> execute(boolean hold, Supplier<T> work) {
    CompletableFuture<T> future = new CompletableFuture<>();
    if (failure != null) {
      future.completeExceptionally(failure);
    } else if (hold) {
      held.add(() -> future.complete(work.get()));
    } else {
      future.complete(work.get());
    }
    return future;
  }

  private Moment moment(long slot) {
    return new Moment(slot, 1_000_000 + passedMillis);
  }

  synchronized void holdProposals() {
    holdsProposals = true;
  }

  synchronized void holdReads() {
    holdsReads = true;
  }

  /** Fails all later operations with {@code failure}, or executes them again if it is null. */
  synchronized void failWith(RuntimeException failure) {
    this.failure = failure;
  }

  /** Executes the held operations in reverse order. Later operations are still held. */
  synchronized int releaseBackwards() {
    int released = held.size();
    while (!held.isEmpty()) {
      held.removeLast().run();
    }
    return released;
  }

  /** Executes the held operations and stops holding. */
  synchronized void releaseAll() {
    holdsProposals = false;
    holdsReads = false;
    releaseBackwards();
  }

  synchronized long proposals() {
    return proposals;
  }

  synchronized int held() {
    return held.size();
  }

  /** Advances the replicated clock. */
  synchronized void passMillis(long millis) {
    passedMillis += millis;
  }

  /** Returns the consistency levels of all reads so far. */
  synchronized List<Consistency> consistencies() {
    return List.copyOf(consistencies);
  }

  synchronized List<Duration> timeouts() {
    return List.copyOf(timeouts);
  }
}

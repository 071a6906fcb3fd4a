package io.github.multipaxos.examples.kv;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.examples.kv.resp.KvStore;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.KvSessions;
import io.github.multipaxos.examples.kv.store.KvStateMachine;
import io.github.multipaxos.examples.kv.store.KvStateMachine.StateSummary;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.Replies;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.TimeCommand;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A node of the key-value store: the state machine and its {@link PaxosNode}. */
public final class KvNode implements KvStore, AutoCloseable {

  private static final Reply WAITING = new Reply.Status("WAITING");

  /** Moves the replicated clock, so that keys expire on an idle cluster too. */
  private static final SessionCommand<KvCommand> ADVANCE =
      new SessionCommand.Plain<>(new TimeCommand.Advance());

  private final Members members;
  private final KvStateMachine machine;
  private final SessionMachine<KvCommand, Reply> sessions;
  private final PaxosNode<SessionCommand<KvCommand>, SessionReply<Reply>> node;

  private KvNode(
      Members members,
      KvStateMachine machine,
      SessionMachine<KvCommand, Reply> sessions,
      PaxosNode<SessionCommand<KvCommand>, SessionReply<Reply>> node) {
    this.members = members;
    this.machine = machine;
    this.sessions = sessions;
    this.node = node;
  }

  /**
   * The identity and configuration of a node.
   *
   * @param cluster the name of the cluster
   * @param id the id of the node
   * @param members all members of the cluster, including this node
   * @param start how the node takes part in the cluster
   * @param config the configuration of the node
   * @param isExisting whether the node refuses to start with an empty data directory
   */
  public record Settings(
      String cluster,
      int id,
      Members members,
      Start start,
      PaxosConfig config,
      boolean isExisting) {
    /** Creates the settings of a node that may begin with an empty data directory. */
    public Settings(String cluster, int id, Members members, Start start, PaxosConfig config) {
      this(cluster, id, members, start, config, false);
    }

    /** Creates the settings of one of the first members. */
    public Settings(String cluster, int id, Members members, PaxosConfig config) {
      this(cluster, id, members, Start.FIRST_MEMBER, config);
    }
  }

  /** How a node takes part in the cluster. */
  public enum Start {
    /** One of the first members. */
    FIRST_MEMBER,
    /** Joins a cluster that exists. */
    JOINING,
    /** Joins a cluster that exists as a witness, which votes but stores no keys. */
    WITNESS
  }

  /**
   * Starts a node. It accepts operations immediately, even if no other node is reachable.
   *
   * @throws IOException if the log cannot be opened or the node cannot listen on its address
   */
  public static KvNode start(
      Settings settings, DurableLog log, Transport transport, NodeListener listener)
      throws IOException {
    return start(
        settings.members(),
        settings.start() == Start.WITNESS,
        node -> {
          node.cluster(settings.cluster()).self(settings.id()).members(settings.members());
          node.config(settings.config()).log(log).transport(transport).listener(listener);
          if (settings.isExisting()) {
            node.existing();
          }
          if (settings.start() != Start.FIRST_MEMBER) {
            node.joins();
          }
        });
  }

  static KvNode start(Members members, boolean isWitness, Consumer<PaxosNode.Builder<?, ?>> options)
      throws IOException {
    KvStateMachine machine = new KvStateMachine();
    SessionMachine<KvCommand, Reply> sessions = KvSessions.around(machine);
    PaxosNode.Builder<SessionCommand<KvCommand>, SessionReply<Reply>> builder =
        isWitness
            ? PaxosNode.witness()
            : PaxosNode.builder(sessions, KvSessions.codec())
                .wakeUp(machine::earliestExpiryMillis, ADVANCE);
    options.accept(builder);
    return new KvNode(members, machine, sessions, builder.start());
  }

  @Override
  public CompletableFuture<Reply> propose(KvCommand command, Duration timeout) {
    return node.propose(new SessionCommand.Plain<>(command), timeout)
        .thenApply(answer -> ((SessionReply.Applied<Reply>) answer).result());
  }

  @Override
  public CompletableFuture<SessionReply<Reply>> propose(
      SessionCommand<KvCommand> command, Duration timeout) {
    boolean isUpkeep =
        command instanceof SessionCommand.Open || command instanceof SessionCommand.KeepAlive;
    return (isUpkeep ? node.urgent() : node).propose(command, timeout);
  }

  @Override
  public CompletableFuture<Reply> read(
      List<Query> queries, Consistency consistency, Duration timeout) {
    return node.read(consistency, at -> machine.answer(queries, at), timeout);
  }

  @Override
  public CompletableFuture<Reply> changeMembers(Consumer<MembershipEdit> change, Duration timeout) {
    try {
      return node.changeMembers(change)
          .thenApply(members -> Replies.OK)
          .completeOnTimeout(WAITING, timeout.toMillis() * 9 / 10, TimeUnit.MILLISECONDS)
          .thenApply(reply -> reply == WAITING ? waiting(node.details()) : reply);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(
          new RejectedException(ErrorCodes.MEMBERS_UNCHANGED, e.getMessage()));
    }
  }

  /** Names the members for which a change waits. All of them vote at the same time. */
  private static Reply waiting(NodeDetails status) {
    if (status.leader().isEmpty()) {
      return new Reply.Status(
          "WAITING for a leader, which may still carry out the change: "
              + String.join("; ", status.health().reasons()));
    }
    SortedSet<NodeId> joining = status.members().all(Kind.JOINING);
    if (joining.isEmpty()) {
      return new Reply.Status(
          "WAITING for a leader to complete the change; MEMBERS shows when it has");
    }
    SortedSet<NodeId> absent = new TreeSet<>(joining);
    absent.removeIf(it -> status.connected().getOrDefault(it, false));
    return new Reply.Status(
        "WAITING for new members to catch up: "
            + joining
            + (absent.isEmpty() ? "" : ", not connected: " + absent)
            + "; MEMBERS shows when they vote");
  }

  @Override
  public CompletableFuture<ReplicaReport> report() {
    return summary()
        .exceptionally(failure -> noKeys(failure))
        .thenApply(summary -> new ReplicaReport(node.details(), members, summary));
  }

  /** Returns the summary of a witness, which can report its status but has no state. */
  private StateSummary noKeys(Throwable failure) {
    boolean isWitness =
        failure instanceof RejectedException rejected && rejected.code().equals(ErrorCodes.WITNESS);
    if (!isWitness) {
      throw new CompletionException(failure);
    }
    return new StateSummary(node.details().appliedSlot(), "none-witness", 0, 0);
  }

  /** Summarizes the state of this replica, which may be behind the other replicas. */
  public CompletableFuture<StateSummary> summary() {
    return node.urgent().read(Consistency.LOCAL, this::summaryAt);
  }

  /** Includes the session table in the digest, because it is part of the replicated state. */
  private StateSummary summaryAt(Moment at) {
    StateSummary summary = machine.summary(at);
    String digest = String.format("%s-%016x", summary.digest(), sessions.tableDigest());
    return new StateSummary(summary.slot(), digest, summary.keys(), summary.expiringKeys());
  }

  /**
   * Starts the status page of this node, with probes and metrics. The caller closes it.
   *
   * @throws IOException if it cannot listen on its address
   */
  public OperationsServer serveStatus(OperationsOptions options) throws IOException {
    return OperationsServer.start(node, options);
  }

  PaxosNode<?, ?> paxos() {
    return node;
  }

  /** Returns the current status of the node. */
  public NodeDetails status() {
    return node.details();
  }

  @Override
  public void close() {
    node.close();
  }
}

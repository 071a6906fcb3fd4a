package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.KvStateMachine.StateSummary;
import io.github.multipaxos.examples.kv.store.Query;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionReply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The replicated store behind the server. Futures may complete on any thread. They fail only with a
 * {@link io.github.multipaxos.PaxosException}.
 */
public interface KvStore {

  /** Replicates a command through the log and returns its reply. */
  CompletableFuture<Reply> propose(KvCommand command, Duration timeout);

  /** Replicates a session command through the log and returns its reply. */
  CompletableFuture<SessionReply<Reply>> propose(
      SessionCommand<KvCommand> command, Duration timeout);

  /**
   * Executes all queries on one state of the store that satisfies the consistency level. Returns an
   * array with one reply per query.
   */
  CompletableFuture<Reply> read(List<Query> queries, Consistency consistency, Duration timeout);

  /** Executes all queries as one linearizable read. Returns an array with one reply per query. */
  default CompletableFuture<Reply> read(List<Query> queries, Duration timeout) {
    return read(queries, Consistency.LINEARIZABLE, timeout);
  }

  /**
   * Changes the members of the cluster. If that takes longer than the timeout, because new members
   * catch up, the reply says so and the change goes on.
   */
  CompletableFuture<Reply> changeMembers(Consumer<MembershipEdit> change, Duration timeout);

  /** Describes this replica. Works without a leader. */
  CompletableFuture<ReplicaReport> report();

  /**
   * A description of this replica.
   *
   * @param status the status of the node, not older than the summary
   * @param members the members and their addresses
   * @param summary a summary of the applied state
   */
  record ReplicaReport(NodeDetails status, Members members, StateSummary summary) {}
}

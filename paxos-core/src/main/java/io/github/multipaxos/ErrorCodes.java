package io.github.multipaxos;

/**
 * The {@linkplain PaxosException#code codes} of the library. The class of an exception says whether
 * the request may have had an effect, and the code says why it has failed. Later releases may add
 * codes, so treat an unknown one as its class advises.
 */
public final class ErrorCodes {

  /**
   * A session that you manage yourself has forgotten the outcome of this sequence number, because
   * your code has acknowledged it. The outcome is unknown. Continue with a later sequence number.
   */
  public static final String ALREADY_ACKNOWLEDGED = "ALREADY_ACKNOWLEDGED";

  /**
   * A {@code TableMachine} has thrown an exception for the command, and its replica has undone it.
   * The outcome is unknown all the same, because a member with another release may have applied the
   * command. Do not send it again unchanged.
   */
  public static final String APPLY_FAILED = "APPLY_FAILED";

  /**
   * A member's codec cannot encode a result or an event, or cannot decode a stored result. A query
   * or a watch is refused. A command was applied, and fails as an unknown outcome. Do not retry.
   * Correct the code that creates the result.
   */
  public static final String CODEC_FAILED = "CODEC_FAILED";

  /**
   * An operator has had the cluster {@linkplain PaxosNode.Builder#skipCommands skip} the command,
   * so no attempt was applied. It is rejected. Do not send it again.
   */
  public static final String COMMAND_SKIPPED = "COMMAND_SKIPPED";

  /**
   * The cluster did not confirm the decision, or that a branch has followed it. The outcome is
   * unknown, and resolvers end the open branches alike. Retry only if the transaction is safe to
   * repeat.
   */
  public static final String COMMIT_UNCONFIRMED = "COMMIT_UNCONFIRMED";

  /**
   * The timeout has passed. A rejection means that it passed before any leader put the command into
   * the log, or before the read was answered. Retry with back-off. If the error persists, read the
   * message: a majority may be unreachable, the query may be too slow, or this member may lag far
   * behind. An unknown outcome means that the command had been proposed or forwarded to the leader.
   */
  public static final String DEADLINE = "DEADLINE";

  /**
   * The request is refused, because the server does not know the client or does not allow the
   * request, or because their TLS settings do not match. Correct the client's credentials or
   * permissions.
   */
  public static final String DENIED = "DENIED";

  /**
   * The command is refused, because it would give two rows the same value in a unique index, which
   * the message names.
   */
  public static final String DUPLICATE = "DUPLICATE";

  /**
   * A resource ended its branch against the decision, or may have: all, some or none of the work is
   * committed. The outcome is unknown. Do not retry, but repair the data. {@code
   * AtomicCommit.inDoubt} lists the transaction for an operator.
   */
  public static final String HEURISTIC = "HEURISTIC";

  /**
   * The call came from inside the state machine or a query, which must not propose or read through
   * the node. Instead, return a result from {@code apply}, and let the code that receives it make
   * the follow-up call.
   */
  public static final String INSIDE_STATE_MACHINE = "INSIDE_STATE_MACHINE";

  /**
   * The request is null or cannot be encoded, a validator has refused it, its query has thrown an
   * exception, or a remote client has wrong settings. A {@code RefusedException} from {@code apply}
   * has this code too, unless you set another. Read the message, and correct the request or the
   * settings.
   */
  public static final String INVALID = "INVALID";

  /**
   * This call has changed nothing, because its idempotency key was first used with another command,
   * which has run. That may have been the same operation, for instance with another timestamp or
   * before a deployment, so the outcome of the operation is unknown. A repeat gets the same answer,
   * and under a new key the same operation would run twice. So first read the state, to learn what
   * the first command did.
   */
  public static final String KEY_USED = "KEY_USED";

  /**
   * The leader that had received the command was replaced, and the new leader rejected the retry
   * because it is overloaded. The first attempt may still be chosen. Or the command had a grant,
   * which allows no retry.
   */
  public static final String LEADER_CHANGED = "LEADER_CHANGED";

  /**
   * A change of the members may or may not be complete. While the request was pending, the
   * membership or the leader changed, a newer request superseded it, or no leader could be found.
   * Check the members with {@code paxos members}.
   */
  public static final String MEMBERS_CHANGED = "MEMBERS_CHANGED";

  /**
   * The membership change was refused; the message says why. Do not repeat the request without
   * reading it.
   */
  public static final String MEMBERS_UNCHANGED = "MEMBERS_UNCHANGED";

  /**
   * A lock that the operation needs is not held. The write is refused with a {@code
   * NotHeldException}. Acquire the lock.
   */
  public static final String NOT_HELD = "NOT_HELD";

  /**
   * The operation must be called on the leader, and this node is not the leader. Or a member other
   * than the target of a leadership transfer has taken over. Send the request to the leader. For a
   * command with a grant, that grant has ended, so let the task return.
   */
  public static final String NOT_LEADING = "NOT_LEADING";

  /**
   * The servers refuse a client whose group they do not serve, or that names none although several
   * run its service. Set {@code client.group} to a group that they offer.
   */
  public static final String NO_GROUP = "NO_GROUP";

  /**
   * A new leader cannot be elected because too few voters respond. Start the missing voters, then
   * retry.
   */
  public static final String NO_QUORUM = "NO_QUORUM";

  /**
   * The session has ended, or could not be opened. Retry in a new session, which a client opens by
   * itself. An unknown outcome means that the cluster can no longer tell whether an earlier attempt
   * was applied, and a new session cannot recognize a retry.
   */
  public static final String NO_SESSION = "NO_SESSION";

  /**
   * The servers belong to another cluster than before, for instance a restored one, so the session
   * and all that it owned are lost. The request is rejected. The data may have changed, so read the
   * state again before you continue.
   */
  public static final String OTHER_CLUSTER = "OTHER_CLUSTER";

  /**
   * Too many operations are in flight, in the client, on this node or on the leader. Wait for the
   * time that {@link PaxosException#retryAfter} returns, and retry. If that is empty, retry with
   * back-off.
   */
  public static final String OVERLOADED = "OVERLOADED";

  /**
   * A query got no answer from its member, and might block or stop the next one too. It had run for
   * a second and then timed out, or its member did not stop in good order; or the setting {@code
   * client.repeat-queries} is false. It is rejected. Read the log of the member that the message
   * names, and retry only if the query has not caused the failure.
   */
  public static final String QUERY_NOT_REPEATED = "QUERY_NOT_REPEATED";

  /** The node was removed from the cluster. Send the operation to a current member. */
  public static final String REMOVED = "REMOVED";

  /**
   * A resource could not be reached, or failed. The transaction is rolled back, and rejected: retry
   * when the resource works. But if its only branch failed in the commit, the outcome is unknown.
   */
  public static final String RESOURCE_FAILED = "RESOURCE_FAILED";

  /**
   * The command has run, but its result is not available: the result is too large to send, this
   * node caught up from a snapshot, the session no longer caches the result, or the result of an
   * idempotency key was too large to keep or has been erased. Do not retry. Read the state, because
   * the lost result may have been a refusal.
   */
  public static final String RESULT_LOST = "RESULT_LOST";

  /**
   * A requested snapshot or backup was not made, and the node continues. The request is rejected,
   * although the cause may be the state machine. The message says why.
   */
  public static final String SNAPSHOT_FAILED = "SNAPSHOT_FAILED";

  /**
   * The replicas beside a witness have different states, and none serves until an operator has
   * settled which one is right. A request is rejected. A command that was in flight has an unknown
   * outcome. Alert an operator.
   */
  public static final String STATE_DISPUTED = "STATE_DISPUTED";

  /**
   * The tables have reached the setting {@code tables.max-bytes} of the member that the message
   * names, or have nearly filled its heap or its disk. The command would add to them, or they have
   * gone on growing and it would not shrink them. It is rejected. Make room as the message says, or
   * raise the limit. Reads still work.
   */
  public static final String STATE_FULL = "STATE_FULL";

  /**
   * The node is closing, is closed, or has stopped after a failure; or the client is closed. Use
   * another member, or a new client. An unknown outcome means that the command was in flight.
   */
  public static final String STOPPED = "STOPPED";

  /**
   * The member lacks disk space or file descriptors, or a requested snapshot could not be written.
   * No data is lost. Use another member, and alert an operator.
   */
  public static final String STORAGE = "STORAGE";

  /**
   * The configuration has no room for the entry until others are deleted. Waiting does not help, so
   * the request is rejected.
   */
  public static final String STORE_FULL = "STORE_FULL";

  /**
   * A later request for a leadership transfer replaced this one, which is rejected. Wait for the
   * result of the later request.
   */
  public static final String SUPERSEDED = "SUPERSEDED";

  /** The target of a leadership transfer is too far behind. Retry later. */
  public static final String TARGET_BEHIND = "TARGET_BEHIND";

  /**
   * The encoded command is larger than {@link PaxosConfig#maxCommandBytes()}, or a remote client's
   * request or its answer exceeds a size limit. Split the command, or ask for less at once.
   */
  public static final String TOO_LARGE = "TOO_LARGE";

  /**
   * A lock, the session or the cluster has as many holders and waiters as its limit allows. The
   * request is rejected. Release some locks, or retry later.
   */
  public static final String TOO_MANY_PERMITS = "TOO_MANY_PERMITS";

  /**
   * The cluster has as many sessions as its limit allows. The request is rejected. Close clients
   * that you do not need, or retry later.
   */
  public static final String TOO_MANY_SESSIONS = "TOO_MANY_SESSIONS";

  /**
   * A server refuses a watch beyond its limit. Cancel some watches, or raise {@code
   * serve.max-watches} or {@code serve.max-watches-per-connection}.
   */
  public static final String TOO_MANY_WATCHES = "TOO_MANY_WATCHES";

  /**
   * The hosts of a fleet have found two clusters of the same name, and neither serves until an
   * operator has removed one. The request is rejected. Alert an operator, and retry later.
   */
  public static final String TWO_HISTORIES = "TWO_HISTORIES";

  /**
   * The command uses something that the {@linkplain Codec#names codec} of a member cannot read. It
   * is rejected. Retry when all members are upgraded. Every command gets this code while a new
   * cluster has yet to reach {@link StateMachine#oldestCommandVersion}, and one with a grant until
   * the cluster has level 15.
   */
  public static final String UNREADABLE_COMMAND = "UNREADABLE_COMMAND";

  /**
   * The client cannot decode the reply. A query is refused. A command has an unknown outcome. Give
   * the client the same record classes as the members.
   */
  public static final String UNREADABLE_REPLY = "UNREADABLE_REPLY";

  /**
   * A resource refused the work, for instance for a constraint or a conflict. The transaction is
   * rolled back, and rejected. Retry only if the cause was a conflict with another transaction.
   */
  public static final String VOTED_AGAINST = "VOTED_AGAINST";

  /** The node is a witness, which has no state machine. Use another member. */
  public static final String WITNESS = "WITNESS";

  private ErrorCodes() {}
}

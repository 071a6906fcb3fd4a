package io.github.multipaxos;

/**
 * The {@linkplain Coded codes} of a node and its sessions. The name of each {@link RejectionReason}
 * and {@link UnknownOutcomeReason} is a code too.
 */
public final class ErrorCodes {

  /**
   * A requested snapshot or backup was not made, and the node continues. The request is rejected
   * with the reason {@code STORAGE}, although the cause may be the state machine. The message says
   * why.
   */
  public static final String SNAPSHOT_FAILED = "SNAPSHOT_FAILED";

  /**
   * A later request for a leadership transfer replaced this one, which is rejected with the reason
   * {@code OVERLOADED}. Wait for the result of the later request.
   */
  public static final String SUPERSEDED = "SUPERSEDED";

  /**
   * The cluster has as many sessions as its limit allows. The request is rejected with the reason
   * {@code OVERLOADED}. Close clients that you do not need, or retry later.
   */
  public static final String TOO_MANY_SESSIONS = "TOO_MANY_SESSIONS";

  /**
   * A session that you manage yourself has forgotten the outcome of this sequence number, because
   * your code has acknowledged it. The outcome is unknown, with the reason {@code NO_SESSION}.
   * Continue with a later sequence number.
   */
  public static final String ALREADY_ACKNOWLEDGED = "ALREADY_ACKNOWLEDGED";

  /**
   * An operator has had the cluster {@linkplain PaxosNode.Builder#skipCommands skip} the command,
   * so no attempt was applied. It is rejected with the reason {@code TOO_LARGE}. Do not send it
   * again.
   */
  public static final String COMMAND_SKIPPED = "COMMAND_SKIPPED";

  /**
   * The hosts of a fleet have found two clusters of the same name, and neither serves until an
   * operator has removed one. The request is rejected with the reason {@code OVERLOADED}. Alert an
   * operator, and retry later.
   */
  public static final String TWO_HISTORIES = "TWO_HISTORIES";

  /**
   * The command uses something that the {@linkplain Codec#names codec} of a member cannot read. It
   * is rejected with the reason {@code MEMBERS_UNCHANGED}. Retry when all members are upgraded.
   * Every command gets this code while a new cluster has yet to reach {@link
   * StateMachine#oldestCommandVersion}.
   */
  public static final String UNREADABLE_COMMAND = "UNREADABLE_COMMAND";

  /**
   * A member's codec cannot encode a result or an event, or cannot decode a stored result. A query
   * or a watch is refused. A command was applied, and fails as an unknown outcome with the reason
   * {@code RESULT_LOST}. Do not retry. Correct the code that creates the result.
   */
  public static final String CODEC_FAILED = "CODEC_FAILED";

  /**
   * A {@code TableMachine} has thrown an exception for the command, and its replica has undone it.
   * The outcome is unknown all the same, with the reason {@code DEADLINE}, because a member with
   * another release may have applied the command. Do not send it again unchanged.
   */
  public static final String APPLY_FAILED = "APPLY_FAILED";

  /**
   * The tables have reached the setting {@code tables.max-bytes} of the member that the message
   * names, or have nearly filled its heap or its disk. The command would add to them, or they have
   * gone on growing and it would not shrink them. It is rejected with the reason {@code TOO_LARGE}.
   * Make room as the message says, or raise the limit. Reads still work.
   */
  public static final String STATE_FULL = "STATE_FULL";

  /**
   * The command is refused, because it would give two rows the same value in a unique index, which
   * the message names.
   */
  public static final String DUPLICATE = "DUPLICATE";

  /**
   * The replicas beside a witness have different states, and none serves until an operator has
   * settled which one is right. A request is rejected with the reason {@code OVERLOADED}, or {@code
   * DEADLINE} if a client has tried until its timeout. A command that was in flight has an unknown
   * outcome, with the reason {@code DEADLINE}. Alert an operator.
   */
  public static final String STATE_DISPUTED = "STATE_DISPUTED";

  private ErrorCodes() {}
}

package io.github.multipaxos.client;

/** The {@linkplain io.github.multipaxos.Coded codes} that clients and their servers add. */
public final class ClientCodes {

  /**
   * The request is {@linkplain RefusedException#invalid refused} as invalid, or its query has
   * thrown an exception, or a remote client has wrong settings. A {@link RefusedException} from
   * {@code apply} has this code too, unless you set another. Read the message, and correct the
   * request or the settings.
   */
  public static final String INVALID = "INVALID";

  /**
   * The request is {@linkplain RefusedException#denied refused}, because the server does not know
   * the client or does not allow the request, or because their TLS settings do not match. Correct
   * the client's credentials or permissions.
   */
  public static final String DENIED = "DENIED";

  /**
   * The servers belong to another cluster than before, for instance a restored one, so the session
   * and all that it owned are lost. The request is rejected with the reason {@code NO_SESSION}. The
   * data may have changed, so read the state again before you continue.
   */
  public static final String OTHER_CLUSTER = "OTHER_CLUSTER";

  /**
   * The client cannot decode the reply. A query is {@linkplain RefusedException refused}. A command
   * has an unknown outcome, with the reason {@code RESULT_LOST} if the reply says that it was
   * applied, and else {@code DEADLINE}. Give the client the same record classes as the members.
   */
  public static final String UNREADABLE_REPLY = "UNREADABLE_REPLY";

  /**
   * A server {@linkplain RefusedException refuses} a watch beyond its limit. Cancel some watches,
   * or raise {@code serve.max-watches} or {@code serve.max-watches-per-connection}.
   */
  public static final String TOO_MANY_WATCHES = "TOO_MANY_WATCHES";

  /**
   * The servers {@linkplain RefusedException refuse} a client whose group they do not serve, or
   * that names none although several run its service. Set {@code client.group} to a group that they
   * offer.
   */
  public static final String NO_GROUP = "NO_GROUP";

  /**
   * A query got no answer from its member, and might block or stop the next one too. It had run for
   * a second and then timed out, or its member did not stop in good order; or the setting {@code
   * client.repeat-queries} is false. It is rejected with the reason {@code DEADLINE}. Read the log
   * of the member that the message names, and retry only if the query has not caused the failure.
   */
  public static final String QUERY_NOT_REPEATED = "QUERY_NOT_REPEATED";

  /**
   * The command is {@linkplain RefusedException refused}, because its idempotency key was first
   * used with another command, which has run. Repeat exactly that command to get its outcome, and
   * give each further operation its own key.
   */
  public static final String KEY_REUSED = "KEY_REUSED";

  /**
   * This call has changed nothing, because its idempotency key was first used with a command that
   * has run and is encoded differently. That was another operation, or the same one before a
   * deployment. So the outcome of the operation is unknown, with the reason {@code RESULT_LOST}. A
   * repeat gets the same answer, and under a new key the same operation would run twice. So first
   * read the state, to learn what the first command did.
   */
  public static final String KEY_USED = "KEY_USED";

  private ClientCodes() {}
}

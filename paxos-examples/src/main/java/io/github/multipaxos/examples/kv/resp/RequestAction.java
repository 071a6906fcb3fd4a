package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.session.SessionCommand;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The action that a request causes. */
sealed interface RequestAction {

  /**
   * Sends a reply without accessing the store.
   *
   * @param reply the reply
   */
  record ReplyNow(Reply reply) implements RequestAction {}

  /**
   * Sends a reply and closes the connection.
   *
   * @param reply the reply
   */
  record ReplyAndClose(Reply reply) implements RequestAction {}

  /**
   * Executes a command on the store.
   *
   * @param command the command
   * @param consistency the consistency level, used only if the command is a query
   */
  record UseStore(KvCommand command, Consistency consistency) implements RequestAction {
    UseStore(KvCommand command) {
      this(command, Consistency.LINEARIZABLE);
    }
  }

  /**
   * Reads the version of the store from which on keys are watched.
   *
   * @param keys the keys
   */
  record StartWatch(WatchedKeys keys) implements RequestAction {}

  /**
   * Executes a transaction.
   *
   * @param command supplies the transaction; called after all earlier requests have their replies
   * @param known the replies of its commands that do not reach the store
   */
  record ExecuteTransaction(Supplier<KvCommand> command, KnownReplies known)
      implements RequestAction {}

  /**
   * Executes a command in a session, or a command that manages a session.
   *
   * @param command supplies the command; called after all earlier requests have their replies
   * @param isRepeatable whether a retry of the same request returns the result of the first one
   * @param known if the command is a transaction, the replies that do not come from the store
   */
  record UseSession(
      Supplier<SessionCommand<KvCommand>> command, boolean isRepeatable, KnownReplies known)
      implements RequestAction {}

  /**
   * Changes the members of the cluster.
   *
   * @param change edits the current members
   */
  record ChangeMembers(Consumer<MembershipEdit> change) implements RequestAction {}

  /**
   * Describes what a membership change would lead to.
   *
   * @param change edits the current members
   */
  record PreviewMembers(Consumer<MembershipEdit> change) implements RequestAction {}

  /** Describes the members of the cluster. */
  record DescribeMembers() implements RequestAction {}

  /**
   * Describes the server.
   *
   * @param sections the names of the requested sections in lower case; empty for all
   */
  record DescribeServer(Set<String> sections) implements RequestAction {}
}

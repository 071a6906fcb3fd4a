package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.wrapper.Sampler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls of a {@link ServedMachine} that depend on who owns the state: the application, or
 * the library.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 */
interface Runner<S, C> {

  /** Applies a command, and returns its copied result or what takes the place of that. */
  Object run(C command, @Nullable SessionId session, Moment at);

  void onTime(Moment at);

  void onSessionEnd(SessionId session, boolean hasExpired, Moment at);

  /** Makes a call that must not change the state. */
  <T> T read(Supplier<T> call);

  /** Returns the state in a form that the library may look at between two calls. */
  S state();

  Sampler sampler();

  /** Returns when an idle cluster needs a slot. */
  long nextDeadlineMillis();

  /** Returns the present warnings. Called by any thread. */
  List<NodeWarning> warnings();

  /** Describes the table of the state that a function returns. */
  default Outbox.Source outbox(Function<? super S, ?> table) {
    throw new IllegalArgumentException("an outbox is a Table, so it needs a TableMachine");
  }

  /** Returns the names of the declared outboxes that have rows. Called by any thread. */
  default List<String> outboxesWithRows() {
    return List.of();
  }

  /** Returns what proposes the steps of the declared migrations, if there are any. */
  default Optional<Migrator> migrator(
      PaxosNode<?, ?> node, Function<MigrationStep, CompletableFuture<?>> propose) {
    return Optional.empty();
  }

  /** Lets the status port of a node read the tables, if there are any. */
  default void offerRows(PaxosNode<?, ?> node) {}

  /** Reports that a replica begins to run the machine, or has ceased to. */
  default void setRunning(boolean isRunning) {}

  /** Has a call that overflows the stack run again at once, without interrupting its request. */
  default void keepRequestsWhole() {}

  /** Says how large a result may be that is kept for an idempotency key. */
  default void limitResults(int maxBytes) {}

  /** Moves the empty tables of a test to disk, if the application has that store (rule ST11). */
  default void moveToTemporaryFiles(long batchBytes) {}

  /** Deletes the files of tables on disk. */
  default void closeFiles() {}
}

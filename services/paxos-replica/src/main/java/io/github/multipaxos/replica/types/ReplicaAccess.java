package io.github.multipaxos.replica.types;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replay;
import io.github.multipaxos.replica.ReplayError;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.table.schema.Schema;
import io.github.multipaxos.wrapper.MigrationName;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the members of the exported classes that are not public, because a public one would
 * become part of the API. {@link RecordMachine} registers this access when its class is
 * initialized.
 */
public abstract class ReplicaAccess {

  private static volatile @Nullable ReplicaAccess registered;

  protected ReplicaAccess() {}

  public static void register(ReplicaAccess access) {
    registered = access;
  }

  public static ReplicaAccess get() {
    return Objects.requireNonNull(registered, "no state machine has been created");
  }

  /** Returns the result of the protected method {@code converters}. */
  public abstract List<Converter<?>> convertersOf(RecordMachine<?, ?, ?> machine);

  /** Returns the result of the protected method {@code eventType}. */
  public abstract Class<?> eventTypeOf(RecordMachine<?, ?, ?> machine);

  /** Returns the result of the protected method {@code state}. */
  public abstract <S> S stateOf(RecordMachine<S, ?, ?> machine);

  /** Calls the protected method {@code setState}. */
  public abstract <S> void setState(RecordMachine<S, ?, ?> machine, S state);

  /** Gives a machine types that are known already, and a listener for its events. */
  public abstract <S, C, R> void observe(
      RecordMachine<S, C, R> machine,
      MachineTypes<S, C, R> types,
      BiConsumer<String, Object> events);

  /** Returns the stored names of the declared outboxes. */
  public abstract <S> List<String> outboxNames(TableMachine<S, ?, ?> machine, Schema<S> schema);

  /** Returns the names of the declared migrations. */
  public abstract <S> List<MigrationName> migrationNames(
      TableMachine<S, ?, ?> machine, Schema<S> schema);

  /** Starts a replica for a {@code ServedMachine}, whose class this package does not know. */
  public abstract <S, C, R> Replica<S, C, R> start(
      ServiceMachine<C, Object, Object> served,
      SessionLimits limits,
      Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException;

  /** Reads linearizably how far away the next timer is; empty if there is none. */
  public abstract CompletableFuture<Optional<Long>> millisToDeadline(Replica<?, ?, ?> replica);

  /** Creates the result of a replay. */
  public abstract <S> Replay<S> replay(
      Moment end,
      long commands,
      Replay.@Nullable Failure firstFailure,
      Replay.Hash hash,
      @Nullable S state,
      String report,
      List<Replay.Change> changes);

  /** Describes a call that has thrown during a replay. */
  public abstract Replay.Failure failure(
      Moment at, String call, @Nullable Object command, Throwable exception);

  /** Describes a change of the row that a replay follows. */
  public abstract Replay.Change change(
      Moment at, String cause, @Nullable Object before, @Nullable Object after);

  /** Creates the error with which a replay fails. */
  public abstract ReplayError error(Replay<?> replay, @Nullable Throwable cause);
}

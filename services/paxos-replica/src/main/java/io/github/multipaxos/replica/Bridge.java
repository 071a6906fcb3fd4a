package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.replica.types.ReplicaAccess;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.table.schema.Schema;
import io.github.multipaxos.wrapper.MigrationName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets the internal packages reach what the classes of this package do not export. */
final class Bridge extends ReplicaAccess {

  @Override
  public List<Converter<?>> convertersOf(RecordMachine<?, ?, ?> machine) {
    return machine.converters();
  }

  @Override
  public Class<?> eventTypeOf(RecordMachine<?, ?, ?> machine) {
    return machine.eventType();
  }

  @Override
  public <S> S stateOf(RecordMachine<S, ?, ?> machine) {
    return machine.state();
  }

  @Override
  public <S> void setState(RecordMachine<S, ?, ?> machine, S state) {
    machine.setState(state);
  }

  @Override
  public <S, C, R> void observe(
      RecordMachine<S, C, R> machine,
      MachineTypes<S, C, R> types,
      BiConsumer<String, Object> events) {
    machine.observe(types, events);
  }

  @Override
  public <S> List<String> outboxNames(TableMachine<S, ?, ?> machine, Schema<S> schema) {
    return machine.outboxNames(schema);
  }

  @Override
  public <S> List<MigrationName> migrationNames(TableMachine<S, ?, ?> machine, Schema<S> schema) {
    return machine.migrationNames(schema);
  }

  @Override
  @SuppressWarnings("unchecked") // the caller passes itself, with these types
  public <S, C, R> Replica<S, C, R> start(
      ServiceMachine<C, Object, Object> served,
      SessionLimits limits,
      Consumer<PaxosNode.Builder<?, ?>> place)
      throws IOException {
    return new Replica<>((ServedMachine<S, C, R>) served, limits, place, null);
  }

  @Override
  public CompletableFuture<Optional<Long>> millisToDeadline(Replica<?, ?, ?> replica) {
    return replica.millisToDeadline();
  }

  @Override
  public <S> Replay<S> replay(
      Moment end,
      long commands,
      Replay.@Nullable Failure firstFailure,
      Replay.Hash hash,
      @Nullable S state,
      String report,
      List<Replay.Change> changes) {
    return new Replay<>(end, commands, firstFailure, hash, state, report, changes);
  }

  @Override
  public Replay.Failure failure(
      Moment at, String call, @Nullable Object command, Throwable exception) {
    return new Replay.Failure(at, call, command, exception);
  }

  @Override
  public Replay.Change change(
      Moment at, String cause, @Nullable Object before, @Nullable Object after) {
    return new Replay.Change(at, cause, before, after);
  }

  @Override
  public ReplayError error(Replay<?> replay, @Nullable Throwable cause) {
    return new ReplayError(replay, cause);
  }
}

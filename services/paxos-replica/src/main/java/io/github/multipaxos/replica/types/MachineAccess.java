package io.github.multipaxos.replica.types;

import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.List;
import java.util.function.BiConsumer;

/** What the library needs of a state machine beyond its public methods. */
public interface MachineAccess<S, C, R> {

  /** Returns the access to a state machine, or to the target of a proxy. */
  static <S, C, R> MachineAccess<S, C, R> of(MachineBase<S, C, R> machine) {
    return machine.libraryAccess();
  }

  /** Returns whether a class is {@code TableMachine}, {@code RecordMachine} or their superclass. */
  static boolean isOfLibrary(Class<?> type) {
    return type.getSuperclass() == MachineBase.class
        || type.getSuperclass().getSuperclass() == MachineBase.class;
  }

  /** Returns the state machine itself, which is no proxy. */
  MachineBase<S, C, R> machine();

  /** Returns whether it is a {@code TableMachine}. */
  boolean hasTables();

  /** Returns the result of the protected method {@code converters}. */
  List<Converter<?>> converters();

  /** Returns the result of the protected method {@code eventType}. */
  Class<?> eventType();

  /** Returns the result of the protected method {@code state}. */
  S state();

  /** Replaces the state of a {@code RecordMachine}. */
  void setState(S state);

  /** Lets a test see the events, and saves each of its many instances from examining the types. */
  void observe(MachineTypes<S, C, R> types, BiConsumer<String, Object> events);

  /** Returns the stored names of the outboxes of a {@code TableMachine}. */
  List<String> outboxNames(Schema<S> schema);

  /** Returns the names of the migrations of a {@code TableMachine}. */
  List<MigrationName> migrationNames(Schema<S> schema);

  /** Returns the types of the machine, which it examines once. */
  MachineTypes<S, C, R> types();
}

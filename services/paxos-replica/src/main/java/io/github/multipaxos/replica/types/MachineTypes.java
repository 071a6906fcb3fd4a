package io.github.multipaxos.replica.types;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.codec.cbor.StateExaminer;
import io.github.multipaxos.failure.UnstorableTypeException;
import io.github.multipaxos.replica.keys.IdempotencyKeys;
import io.github.multipaxos.table.store.EndedSessions;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.BoundedCodec;
import io.github.multipaxos.wrapper.ResultTypes;
import java.lang.reflect.Constructor;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What follows from the type arguments of a {@code RecordMachine}.
 *
 * @param state stores, copies and hashes the state
 * @param results encodes and compares results
 * @param service has the codecs
 * @param tables the components of the state of a {@code TableMachine}; null for another machine
 * @param requests the class of the commands and queries
 * @param declaredResults the results of typed requests; null if there are none
 */
public record MachineTypes<S, C, R>(
    CborState<S> state,
    Results results,
    Service<C, R, Object> service,
    @Nullable Schema<S> tables,
    Class<?> requests,
    @Nullable ResultTypes declaredResults) {

  /** So many bytes of events are kept for watches. */
  public static final int FEED_BYTES = 16 << 20;

  public static <S, C, R> MachineTypes<S, C, R> of(MachineBase<S, C, R> machine) {
    List<Type> types = argumentsOf(machine.getClass());
    Converter<?>[] converters = MachineAccess.of(machine).converters().toArray(Converter<?>[]::new);
    String name = machine.getClass().getName();
    Class<?> event = MachineAccess.of(machine).eventType();
    RequestTypes typed =
        MachineAccess.of(machine).hasTables() ? new RequestTypes(machine.getClass(), types) : null;
    boolean takesKeys = typed != null && typed.hasCommand();
    List<Class<?>> hidden = new ArrayList<>(takesKeys ? IdempotencyKeys.TABLES : List.of());
    hidden.add(EndedSessions.TABLES);
    Schema<S> tables =
        typed == null
            ? null
            : naming("state", name, () -> Store.schemaOf(types.get(0), hidden, converters));
    CborState<S> state =
        tables != null
            ? tables.type()
            : naming("state", name, () -> CborState.of(types.get(0), converters));
    Codec<C> commands =
        naming("commands", name, () -> StateExaminer.requestsOf(types.get(1), converters));
    if (typed != null && tables != null) {
      commands =
          CommandCodec.around(
              commands,
              takesKeys,
              typed.queries(),
              () -> MachineAccess.of(machine).outboxNames(tables),
              () -> MachineAccess.of(machine).migrationNames(tables));
    }
    Results results =
        naming(
            "results",
            name,
            () ->
                typed != null && types.get(2) == Object.class
                    ? new TypedResults(typed.results(), converters)
                    : Results.of(types.get(2), converters));
    Codec<Object> events = naming("events", name, () -> CborCodec.ofType(event, converters));
    return new MachineTypes<>(
        state,
        results,
        Service.of(
            machine.name(),
            commands,
            ReplyCodec.around(results.codec()),
            new EventCodec(event, events.withNulls())),
        tables,
        Generics.erased(types.get(1)),
        typed == null || typed.results().isEmpty()
            ? null
            : new DeclaredResults(
                Generics.erased(types.get(1)), typed.results(), List.of(converters)));
  }

  /** Returns the result type of each typed request. */
  public Map<Class<?>, Type> typedResults() {
    return declaredResults instanceof DeclaredResults it ? it.byRequest() : Map.of();
  }

  /** Does the same for a class of {@code TableMachine}, and runs none of its code. */
  public static Map<Class<?>, Type> typedResultsOf(Class<?> machine) {
    return new RequestTypes(machine, argumentsOf(machine)).results();
  }

  /**
   * Returns the converters of such a class. Only one that has its own is constructed, because a
   * constructor may need what a framework gives it.
   */
  public static List<Converter<?>> convertersOf(Class<?> machine) {
    if (Stream.<Class<?>>iterate(
            machine, it -> !MachineAccess.isOfLibrary(it), Class::getSuperclass)
        .flatMap(it -> Stream.of(it.getDeclaredMethods()))
        .noneMatch(it -> it.getName().equals("converters") && it.getParameterCount() == 0)) {
      return List.of();
    }
    try {
      Constructor<?> constructor = machine.getDeclaredConstructor();
      constructor.setAccessible(true);
      return MachineAccess.of((MachineBase<?, ?, ?>) constructor.newInstance()).converters();
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          machine.getName()
              + " overrides converters(), but cannot be constructed ("
              + Objects.requireNonNullElse(e.getCause(), e)
              + "); give it a constructor without parameters, which may be private",
          e);
    }
  }

  /** Says which of the types the codec refuses, and puts its advice in the terms of this API. */
  private static <T> T naming(String part, String machine, Supplier<T> examine) {
    try {
      return examine.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the " + part + " of " + machine + " cannot be stored: " + e.getMessage() + advice(e), e);
    }
  }

  private static String advice(IllegalArgumentException refusal) {
    if (!(refusal instanceof UnstorableTypeException unstorable)) {
      return "";
    }
    return switch (unstorable.remedy()) {
      case CONVERTER -> ". A TableMachine or RecordMachine returns them from converters()";
      case TYPE_ARGUMENTS -> ". A TableMachine or RecordMachine names them in its extends clause";
    };
  }

  /** Returns the name under which the commands or queries of a class are stored. */
  public static String storedNameOf(Class<?> request) {
    StoredName name = request.getAnnotation(StoredName.class);
    return name == null ? request.getSimpleName() : name.value();
  }

  /** Returns the bytes of an event, or null if they exceed all that a feed keeps (rule BD3). */
  public byte @Nullable [] encodeEvent(Object event) {
    return BoundedCodec.tryEncode(service.events(), event, FEED_BYTES);
  }

  private record EventCodec(Class<?> type, Codec<Object> events) implements BoundedCodec<Object> {
    @Override
    public byte[] encode(Object event) {
      requireType(event);
      return events.encode(event);
    }

    @Override
    public byte @Nullable [] encodeWithin(Object event, int maxBytes) {
      requireType(event);
      return BoundedCodec.tryEncode(events, event, maxBytes);
    }

    @Override
    public Object decode(ByteBuffer bytes) {
      return events.decode(bytes);
    }

    @Override
    public Set<String> names() {
      return events.names();
    }

    private void requireType(@Nullable Object event) {
      if (event != null && !type.isInstance(event)) {
        throw new IllegalArgumentException(
            "an event is a "
                + event.getClass().getName()
                + ", but eventType() returns "
                + type.getName()
                + "; override that method");
      }
    }
  }

  /** Returns S, C and R. */
  private static List<Type> argumentsOf(Class<?> machine) {
    List<Type> types = Generics.argumentsOf(machine, MachineBase.class);
    if (types.stream().anyMatch(Generics::isOpen)) {
      throw new IllegalArgumentException(
          machine.getName()
              + " leaves a type open: its state, commands and results are "
              + types.stream().map(Type::getTypeName).toList()
              + ". Name the types in an extends clause, if need be that of an anonymous class, as"
              + " in new Store<String>() {}");
    }
    return types;
  }
}

package io.github.multipaxos.replica;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborState;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.failure.UnstorableTypeException;
import io.github.multipaxos.table.format.Schema;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What follows from the type arguments of a {@link RecordMachine}.
 *
 * @param state stores, copies and hashes the state
 * @param results compares results
 * @param service has the codecs
 * @param tables the components of the state of a {@link TableMachine}; null for another machine
 */
record MachineTypes<S, C, R>(
    CborState<S> state,
    CborState<R> results,
    Service<C, R, Object> service,
    @Nullable Schema<S> tables) {

  static <S, C, R> MachineTypes<S, C, R> of(RecordMachine<S, C, R> machine) {
    List<Type> types = argumentsOf(machine.getClass());
    Converter<?>[] converters = machine.converters().toArray(Converter<?>[]::new);
    String name = machine.getClass().getName();
    Class<?> event = machine.eventType();
    Schema<S> tables =
        machine instanceof TableMachine
            ? naming("state", name, () -> Store.schemaOf(types.get(0), converters))
            : null;
    CborState<S> state =
        tables != null
            ? tables.type()
            : naming("state", name, () -> CborState.of(types.get(0), converters));
    Codec<C> commands = naming("commands", name, () -> CborCodec.ofType(types.get(1), converters));
    Codec<R> replies = naming("results", name, () -> CborCodec.ofType(types.get(2), converters));
    Codec<Object> events = naming("events", name, () -> CborCodec.ofType(event, converters));
    return new MachineTypes<>(
        state,
        CborState.of(types.get(2), converters),
        Service.of(
            machine.name(),
            commands,
            ReplyCodec.around(replies),
            new EventCodec(event, events.withNulls())),
        tables);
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

  /** Returns the bytes of an event, or null if they exceed all that a feed keeps (rule BD3). */
  byte @Nullable [] encodeEvent(Object event) {
    return BoundedCodec.tryEncode(service.events(), event, RecordMachine.FEED_BYTES);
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

  /** Returns S, C and R. A proxy or an intermediate class is just one more step on the way up. */
  private static List<Type> argumentsOf(Class<?> machine) {
    Map<Type, Type> known = new HashMap<>();
    for (Class<?> at = machine; at != RecordMachine.class; at = at.getSuperclass()) {
      if (at.getGenericSuperclass() instanceof ParameterizedType parent) {
        Type[] variables = at.getSuperclass().getTypeParameters();
        for (int i = 0; i < variables.length; i++) {
          known.put(variables[i], resolve(parent.getActualTypeArguments()[i], known));
        }
      }
    }
    Type[] wanted = RecordMachine.class.getTypeParameters();
    List<Type> types = Arrays.stream(wanted).map(it -> resolve(it, known)).toList();
    if (types.stream().anyMatch(MachineTypes::isOpen)) {
      throw new IllegalArgumentException(
          machine.getName()
              + " leaves a type open: its state, commands and results are "
              + types.stream().map(Type::getTypeName).toList()
              + ". Name the types in an extends clause, if need be that of an anonymous class, as"
              + " in new Store<String>() {}");
    }
    return types;
  }

  private static Type resolve(Type type, Map<Type, Type> known) {
    if (type instanceof ParameterizedType generic) {
      return new Generic(
          generic.getRawType(),
          Arrays.stream(generic.getActualTypeArguments()).map(it -> resolve(it, known)).toList());
    } else if (type instanceof WildcardType wildcard && wildcard.getLowerBounds().length == 0) {
      return resolve(wildcard.getUpperBounds()[0], known); // Kotlin writes them for List<out T>
    } else if (type instanceof GenericArrayType array
        && resolve(array.getGenericComponentType(), known) instanceof Class<?> element) {
      return Array.newInstance(element, 0).getClass();
    }
    return known.getOrDefault(type, type);
  }

  private static boolean isOpen(Type type) {
    return type instanceof TypeVariable
        || (type instanceof Generic it && it.arguments.stream().anyMatch(MachineTypes::isOpen));
  }

  private record Generic(Type raw, List<Type> arguments) implements ParameterizedType {
    @Override
    public Type[] getActualTypeArguments() {
      return arguments.toArray(Type[]::new);
    }

    @Override
    public Type getRawType() {
      return raw;
    }

    @Override
    public @Nullable Type getOwnerType() {
      return ((Class<?>) raw).getDeclaringClass();
    }

    @Override
    public String toString() {
      return arguments.stream()
          .map(Type::getTypeName)
          .collect(Collectors.joining(", ", raw.getTypeName() + "<", ">"));
    }
  }
}

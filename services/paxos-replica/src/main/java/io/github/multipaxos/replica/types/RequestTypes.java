package io.github.multipaxos.replica.types;

import io.github.multipaxos.Moment;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The requests of a {@code TableMachine} that have their own handler (rules SV1 and SV4). */
final class RequestTypes {

  private final Class<?> machine;
  private final Type state;
  private final Type result;
  private final Map<Class<?>, Type> results = new LinkedHashMap<>();

  /**
   * Examines all requests.
   *
   * @param types the machine's state, requests and results
   * @throws IllegalArgumentException if a request has no handler, two, or one of another machine
   */
  RequestTypes(Class<?> machine, List<Type> types) {
    this.machine = machine;
    this.state = types.get(0);
    this.result = types.get(2);
    add(Generics.erased(types.get(1)));
  }

  /** Returns the result type of each typed request. */
  Map<Class<?>, Type> results() {
    return results;
  }

  /** Returns the stored names of the queries. */
  List<String> queries() {
    return results.keySet().stream()
        .filter(Query.class::isAssignableFrom)
        .map(MachineTypes::storedNameOf)
        .toList();
  }

  boolean hasCommand() {
    return results.keySet().stream().anyMatch(Command.class::isAssignableFrom);
  }

  private void add(Class<?> request) {
    boolean isCommand = Command.class.isAssignableFrom(request);
    boolean isQuery = Query.class.isAssignableFrom(request);
    if (request.isInterface() && request.isSealed()) {
      Stream.of(request.getPermittedSubclasses()).forEach(this::add);
    } else if (isCommand && isQuery) {
      throw refused(request, "is both a Command and a Query; make two requests of it");
    } else if (isCommand || isQuery) {
      addTyped(
          request,
          Generics.argumentsOf(request, isCommand ? Command.class : Query.class),
          isCommand);
    } else if (result == Object.class || !overridesApply()) {
      throw refused(
          request,
          "has no handler and no type of result; let each record of a sealed interface implement Command or Query, or else override apply() and name another result type than Object");
    }
  }

  private void addTyped(Class<?> request, List<Type> arguments, boolean isCommand) {
    Type own = arguments.get(1);
    Class<?> subject = isCommand ? machine : Generics.erased(state);
    if (arguments.get(0) instanceof TypeVariable || Generics.isOpen(own)) {
      throw refused(request, "leaves a type open; name both, as in Command<Bank, Long>");
    } else if (!Generics.erased(arguments.get(0)).isAssignableFrom(subject)) {
      throw refused(
          request,
          "is meant for "
              + arguments.get(0).getTypeName()
              + "; let its first type argument be "
              + subject.getName());
    } else if (!Generics.isSubtype(own, result)) {
      throw refused(
          request,
          "returns "
              + own.getTypeName()
              + ", which is no "
              + result.getTypeName()
              + "; make Object the result type of the state machine");
    }
    results.put(request, own);
  }

  /** The subclass that a framework generates overrides every method, and only passes it on. */
  private boolean overridesApply() {
    List<Class<?>> parameters = List.of(Object.class, Moment.class);
    return Stream.<Class<?>>iterate(
            machine, it -> !MachineAccess.isOfLibrary(it), Class::getSuperclass)
        .filter(it -> !it.isSynthetic())
        .flatMap(it -> Stream.of(it.getDeclaredMethods()))
        .anyMatch(
            it ->
                it.getName().equals("apply") && List.of(it.getParameterTypes()).equals(parameters));
  }

  private IllegalArgumentException refused(Class<?> request, String problem) {
    return new IllegalArgumentException(
        "the request " + request.getName() + " of " + machine.getName() + " " + problem);
  }
}

package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.wrapper.CodecNames;
import io.github.multipaxos.wrapper.ResultTypes;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says how the result of each request is hashed, whatever other requests the release has (rule
 * RL5).
 */
final class RequestShapes {

  /** Two results are comparable if their requests have the same version. */
  record Hashing(int version, boolean hashesQueues) {}

  private final ResultTypes types;
  private final Map<Class<?>, Hashing> byRequest = new HashMap<>();
  private final Hashing ofLibrary;
  private final Hashing ofUntyped;

  /**
   * Examines the requests of a state machine.
   *
   * @param ofUntyped applies to the requests that declare no result of their own
   */
  RequestShapes(StateMachine<?, ?> application, ResultTypes types, Hashing ofUntyped) {
    this(application, types, ofUntyped, /* isWide= */ false);
  }

  RequestShapes(
      StateMachine<?, ?> application, ResultTypes types, Hashing ofUntyped, boolean isWide) {
    this.types = types;
    this.ofUntyped = ofUntyped;
    ofLibrary = new Hashing(application.digestVersion(), false);
    Map<Type, Hashing> byType = new HashMap<>();
    types
        .byRequest()
        .forEach(
            (request, result) ->
                byRequest.put(
                    request,
                    byType.computeIfAbsent(result, it -> hashingOf(application, it, isWide))));
  }

  private Hashing hashingOf(StateMachine<?, ?> application, Type result, boolean isWide) {
    ResultShape.Shape shape = ResultShape.of(application, result, isWide);
    int names = shape.isOpen() ? CodecNames.versionOf(types.namesOf(result)) : 0;
    int version = 31 * (31 * shape.hash() + shape.details()) + names;
    return new Hashing(31 * version + ofLibrary.version, shape.hasQueue());
  }

  Hashing of(@Nullable Object logged) {
    Class<?> request = logged == null ? Object.class : types.requestIn(logged);
    return request == null ? ofLibrary : byRequest.getOrDefault(request, ofUntyped);
  }
}

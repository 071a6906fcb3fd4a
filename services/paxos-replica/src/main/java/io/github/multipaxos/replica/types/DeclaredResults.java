package io.github.multipaxos.replica.types;

import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.wrapper.ResultTypes;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells the node which result each typed request declares.
 *
 * @param requests the supertype of the application's requests
 */
record DeclaredResults(
    Class<?> requests, Map<Class<?>, Type> byRequest, List<Converter<?>> converters)
    implements ResultTypes {

  @Override
  public Set<String> namesOf(Type result) {
    return Results.of(result, converters.toArray(Converter<?>[]::new)).codec().names();
  }

  @Override
  public @Nullable Class<?> requestIn(Object logged) {
    if (!(logged instanceof SessionRequest<?> session)) {
      return Object.class; // Another wrapper may contain any request.
    }
    SessionCommand<?> command = session.command().orElse(null);
    Object request = null;
    if (command instanceof SessionCommand.Exec<?> exec) {
      request = Keyed.inner(exec.command());
    } else if (command instanceof SessionCommand.Plain<?> plain) {
      request = Keyed.inner(plain.command());
    }
    if (request == null || !requests.isInstance(request)) {
      return null;
    }
    return request instanceof Enum<?> it ? it.getDeclaringClass() : request.getClass();
  }
}

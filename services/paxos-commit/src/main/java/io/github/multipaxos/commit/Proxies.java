package io.github.multipaxos.commit;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Wraps the wide interfaces of JDBC and JMS. */
final class Proxies {

  /** Handles the methods of the interface. */
  interface Handler {
    @Nullable Object call(Method method, Object[] arguments) throws Throwable;
  }

  private static final Object[] NONE = {};

  private Proxies() {}

  /** Returns a proxy that equals only itself. */
  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  static <T> T of(Class<T> type, Handler handler) {
    return type.cast(
        Proxy.newProxyInstance(
            Proxies.class.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> {
              Object[] given = arguments == null ? NONE : arguments;
              if (method.getDeclaringClass() != Object.class) {
                return handler.call(method, given);
              }
              return switch (method.getName()) {
                case "equals" -> self == given[0];
                case "hashCode" -> System.identityHashCode(self);
                default -> type.getSimpleName() + "@" + System.identityHashCode(self);
              };
            }));
  }

  /** Calls a method, and throws what it throws. */
  static @Nullable Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}

package io.github.multipaxos.testkit.proxy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replaces some methods of an object. A direct subclass declares them as public methods, and {@link
 * #proxy} forwards all others, including default methods. The constructor fails if a public method
 * matches no method of the interface.
 *
 * @param <T> the interface
 */
public abstract class Decorator<T> {

  private static final ClassValue<Dispatch> DISPATCH =
      new ClassValue<>() {
        @Override
        protected Dispatch computeValue(Class<?> subclass) {
          return Dispatch.of(subclass);
        }
      };

  /** The wrapped object. */
  protected final T target;

  private final Dispatch dispatch = DISPATCH.get(getClass());

  /** Maps methods of an interface to their replacements. */
  private record Dispatch(Class<?> type, Map<Method, Method> methods) {
    static Dispatch of(Class<?> subclass) {
      ParameterizedType parent = (ParameterizedType) subclass.getGenericSuperclass();
      Class<?> type = (Class<?>) parent.getActualTypeArguments()[0];
      Map<Method, Method> methods = new HashMap<>();
      for (Method method : subclass.getDeclaredMethods()) {
        if (Modifier.isPublic(method.getModifiers())) {
          try {
            methods.put(type.getMethod(method.getName(), method.getParameterTypes()), method);
          } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(method + " replaces no method of " + type, e);
          }
          method.setAccessible(true);
        }
      }
      return new Dispatch(type, methods);
    }
  }

  /** Wraps an object. */
  protected Decorator(T target) {
    this.target = target;
  }

  /** Returns the wrapped object with the methods of this decorator. */
  @SuppressWarnings("unchecked") // the interface of the proxy is T
  public final T proxy() {
    Class<?>[] types = {dispatch.type()};
    return (T) Proxy.newProxyInstance(types[0].getClassLoader(), types, this::invoke);
  }

  private @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
      throws Throwable {
    Method replacement = dispatch.methods().get(method);
    try {
      if (replacement != null) {
        return replacement.invoke(this, arguments);
      }
      if (method.getDeclaringClass() == Object.class && method.getName().equals("equals")) {
        return proxy == arguments[0];
      }
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}

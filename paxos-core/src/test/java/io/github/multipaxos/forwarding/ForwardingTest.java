package io.github.multipaxos.forwarding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.SnapshotStore;
import io.github.multipaxos.spi.Transport;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the forwarding classes forward every method, also those that have a default. */
class ForwardingTest {

  static Stream<Arguments> forwardingClasses() {
    return Stream.of(
        kind(DurableLog.class, log -> new ForwardingLog(log) {}),
        kind(SnapshotStore.class, store -> new ForwardingSnapshots(store) {}),
        kind(PeerMemory.class, peers -> new ForwardingPeerMemory(peers) {}),
        kind(Transport.class, transport -> new ForwardingTransport(transport) {}),
        kind(Transport.Receiver.class, receiver -> new ForwardingReceiver(receiver) {}));
  }

  private static <T> Arguments kind(Class<T> type, Function<T, T> forwarding) {
    return arguments(type, forwarding);
  }

  @ParameterizedTest
  @MethodSource("forwardingClasses")
  <T> void forwardEveryMethod(Class<T> type, Function<T, T> forwarding) throws Exception {
    List<Method> called = new ArrayList<>();
    Object target =
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              called.add(method);
              return zero(method.getReturnType());
            });
    T forwarder = forwarding.apply(type.cast(target));

    List<Method> methods =
        Arrays.stream(type.getDeclaredMethods())
            .filter(method -> !Modifier.isStatic(method.getModifiers()))
            .toList();
    for (Method method : methods) {
      method.invoke(
          forwarder, Arrays.stream(method.getParameterTypes()).map(ForwardingTest::zero).toArray());
    }

    assertThat(methods).isNotEmpty();
    assertThat(called).isEqualTo(methods);
  }

  private static Object zero(Class<?> type) {
    if (type == boolean.class) {
      return false;
    } else if (type == int.class) {
      return 0;
    } else if (type == long.class) {
      return 0L;
    }
    return null;
  }
}

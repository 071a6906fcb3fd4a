package io.github.multipaxos.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.Transport.Receiver;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ForwardingTransportTest {

  /** Arguments and results, by type. Those of other types are null. */
  private static final Map<Class<?>, Object> SAMPLES =
      Map.of(
          boolean.class,
          false,
          NodeId.class,
          NodeId.of(7),
          String.class,
          "why",
          Optional.class,
          Optional.of(7));

  private record Call(Method method, List<Object> arguments) {}

  private final List<Call> calls = new ArrayList<>();
  private final ForwardingTransport wrapper =
      new ForwardingTransport(recording(Transport.class, calls)) {};

  private static <T> T recording(Class<T> type, List<Call> calls) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          calls.add(new Call(method, arguments == null ? List.of() : Arrays.asList(arguments)));
          return SAMPLES.get(method.getReturnType());
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  static Stream<Method> methods() {
    return Stream.of(Transport.class, Receiver.class)
        .flatMap(type -> Arrays.stream(type.getMethods()))
        .filter(method -> !Modifier.isStatic(method.getModifiers()))
        .filter(method -> !method.getName().equals("start"));
  }

  @BeforeEach
  void start() throws IOException {
    wrapper.start(null, null, null, recording(Receiver.class, calls));
  }

  @Test
  void isTheReceiverOfTheWrappedTransport() {
    assertThat(calls.get(0).arguments()).endsWith(wrapper);
  }

  @ParameterizedTest
  @MethodSource("methods")
  void forwardsEveryMethod(Method method) throws ReflectiveOperationException {
    List<Object> arguments = Arrays.stream(method.getParameterTypes()).map(SAMPLES::get).toList();
    calls.clear();

    Object result = method.invoke(wrapper, arguments.toArray());

    assertThat(calls).containsExactly(new Call(method, arguments));
    assertThat(result).isEqualTo(SAMPLES.get(method.getReturnType()));
  }

  @Test
  void staysWithItsNodeIfASecondOneStartsIt() {
    Receiver second = recording(Receiver.class, new ArrayList<>());
    calls.clear();

    assertThatIllegalStateException().isThrownBy(() -> wrapper.start(null, null, null, second));
    wrapper.connected(NodeId.of(7));

    assertThat(calls).extracting(call -> call.method().getName()).containsExactly("connected");
  }
}

package io.github.multipaxos.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.NodeListener;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.conformance.LogFixture;
import io.github.multipaxos.testkit.conformance.TransportFixture;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.testkit.simulation.RunObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles and runs code that was written for 21edcbc. */
class DeprecatedApiTest {

  private static final Path SOURCES = Path.of("src/test/resources/api-21edcbc");

  private static URLClassLoader loader;

  @BeforeAll
  static void compile(@TempDir Path classes) throws IOException {
    javac(classes, "Program.java");
    // The loader asks its parent first, so these listeners run with today's NodeListener.
    javac(classes, "Listeners.java", "NodeListener.java");
    loader =
        new URLClassLoader(
            new URL[] {classes.toUri().toURL()}, DeprecatedApiTest.class.getClassLoader());
  }

  @AfterAll
  static void closeLoader() throws IOException {
    loader.close();
  }

  private static void javac(Path classes, String... files) {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    for (String file : files) {
      arguments.add(SOURCES.resolve(file).toString());
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int exit =
        ToolProvider.getSystemJavaCompiler().run(null, out, out, arguments.toArray(String[]::new));
    assertThat(exit).as(out.toString(UTF_8)).isZero();
  }

  /** The program checks its own results. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "settings",
        "values",
        "status",
        "listenerCall",
        "sessions",
        "doorToOneNode",
        "storage",
        "simulation"
      })
  void runs(String part) throws ReflectiveOperationException {
    loader.loadClass("Program").getMethod(part).invoke(null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"asClass", "asLambda"})
  void deliversEventsToAListenerThatImplementsOnlyHappened(String form) throws Exception {
    List<NodeEvent> seen = new CopyOnWriteArrayList<>();

    assertReceives(
        (NodeListener) loader.loadClass("Listeners").getMethod(form, List.class).invoke(null, seen),
        seen);
  }

  @Test
  void prefersOnEventIfAListenerHasBothMethods() throws IOException {
    List<NodeEvent> seen = new CopyOnWriteArrayList<>();
    NodeListener listener =
        new NodeListener() {
          @Override
          public void onEvent(NodeEvent event) {
            seen.add(event);
          }

          @Override
          @SuppressWarnings("deprecation")
          public void happened(NodeEvent event) {}
        };

    assertReceives(listener, seen);
  }

  /** Registers the listener in both ways, and expects the last event once for each. */
  private static void assertReceives(NodeListener listener, List<NodeEvent> seen)
      throws IOException {
    Stateless<Long, Long> echo =
        new Stateless<>() { // a lambda would be the same object at each call
          @Override
          public Long apply(Long command, Moment at) {
            return command;
          }
        };
    try (PaxosNode<Long, Long> node =
        PaxosNode.builder(echo, Codec.longs())
            .self(1)
            .members(Members.parse("1=localhost:7001"))
            .log(MemoryLog.threaded(new MemoryDisk()))
            .transport(MemoryNetwork.threaded().newTransport())
            .listener(listener)
            .start()) {
      node.addListener(listener);
    }
    NodeEvent stopped = new NodeEvent.Stopped(Optional.empty());
    await().untilAsserted(() -> assertThat(seen).endsWith(stopped, stopped));
  }

  @Test
  void passesOnWhatACustomTransportOrLogReports() throws ReflectiveOperationException {
    List<String> calls = new ArrayList<>();
    for (Class<?> type : List.of(Transport.Receiver.class, DurableLog.FailureListener.class)) {
      InvocationHandler node =
          (proxy, method, arguments) -> {
            if (method.isDefault() && method.isAnnotationPresent(Deprecated.class)) {
              return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            calls.add(method.getName() + List.of(arguments));
            return null;
          };
      Object proxy = Proxy.newProxyInstance(loader, new Class<?>[] {type}, node);
      loader.loadClass("Program").getMethod("report", type).invoke(null, proxy);
    }

    assertThat(calls).containsExactly("confirmed[1]", "rejected[1, a copy]", "shortage[disk full]");
  }

  @Test
  void takesTheTimeoutOfTheConformanceChecksFromPatience() throws ReflectiveOperationException {
    Object log = loader.loadClass("Program$LogChecks").getConstructor().newInstance();
    Object transport = loader.loadClass("Program$TransportChecks").getConstructor().newInstance();

    assertThat(((LogFixture) log).timeout()).isEqualTo(Duration.ofMinutes(1));
    assertThat(((TransportFixture) transport).timeout()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void tellsAWatchOfOperationsThatFail() throws ReflectiveOperationException {
    List<String> seen = new ArrayList<>();
    RunObserver<?, ?> watch =
        (RunObserver<?, ?>)
            loader.loadClass("Program").getMethod("watch", List.class).invoke(null, seen);

    watch.onRejected(1, 10);
    watch.onUnknown(2, 20);

    assertThat(seen).containsExactly("rejects 1", "losesTrackOf 2");
  }
}

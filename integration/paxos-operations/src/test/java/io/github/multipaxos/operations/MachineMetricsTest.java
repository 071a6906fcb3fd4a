package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.port.Ports;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Causes what the metrics of disk, network and certificates show. */
class MachineMetricsTest {

  private static final int COMMANDS = 100;

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  private static PaxosNode<Long, Long> start(
      int id, String members, DurableLog log, Transport transport) throws IOException {
    return PaxosNode.builder(new Total(), Codec.longs())
        .self(id)
        .members(members)
        .log(log)
        .transport(transport)
        .start();
  }

  private double value(String name) {
    return Search.in(registry).name(name).meter().measure().iterator().next().getValue();
  }

  @Test
  @Tag("full")
  void countsTheBytesForTheDiskAndForEachPeer(@TempDir Path data) throws IOException {
    String members = Loopback.members(2).toString();
    NettyOptions quick = NettyOptions.builder().maxReconnect(Duration.ofMillis(50)).build();
    try (PaxosNode<Long, Long> node =
            start(1, members, FileLog.in(data.resolve("1")), NettyTransport.create(quick));
        PaxosNode<Long, Long> peer =
            start(2, members, FileLog.in(data.resolve("2")), NettyTransport.create(quick))) {
      peer.propose(1L, Duration.ofMinutes(1)).join(); // includes the founding
      NodeMetrics.bind(node, registry);
      double sent = value("paxos.peer.sent");
      double received = value("paxos.peer.received");

      for (long i = 0; i < COMMANDS; i++) {
        node.propose(i).join();
      }

      assertThat(value("paxos.log.written")).isGreaterThan(COMMANDS * Long.BYTES);
      assertThat(value("paxos.peer.sent") - sent).isGreaterThan(COMMANDS * Long.BYTES);
      assertThat(value("paxos.peer.received") - received).isGreaterThan(COMMANDS);
    }
  }

  /** Calls a method of the object, as {@link Method#invoke} does, but throws what it throws. */
  private static Object call(Method method, Object target, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  @Test
  void showsWhenTheCertificateExpires() throws IOException {
    Transport plain = MemoryNetwork.threaded().newTransport();
    Transport certified =
        proxy(
            Transport.class,
            (self, method, arguments) ->
                method.getName().equals("certificateValidity")
                    ? Optional.of(Duration.ofDays(9))
                    : call(method, plain, arguments));
    try (PaxosNode<Long, Long> node =
        start(1, "1=memory:1", MemoryLog.threaded(new MemoryDisk()), certified)) {
      NodeMetrics.bind(node, registry);

      assertThat(value("paxos.certificate.valid")).isEqualTo(Duration.ofDays(9).toSeconds());
      assertThat(StatusText.of(node.details(), Ports.of(node), List.of(), Audience.OPERATOR))
          .contains("expires in 9 days");
    }
  }

  @Test
  void countsDamagedRecords() throws IOException {
    DurableLog intact = MemoryLog.threaded(new MemoryDisk());
    DurableLog damaged =
        proxy(
            DurableLog.class,
            (self, method, arguments) -> {
              if (method.getName().equals("open")) {
                @SuppressWarnings("unchecked")
                Consumer<LogRecord> replay = (Consumer<LogRecord>) arguments[3];
                replay.accept(new LogRecord.Lost("segment 1 at offset 4096"));
                replay.accept(LogRecord.Reached.NOTHING);
              }
              return call(method, intact, arguments);
            });
    try (PaxosNode<Long, Long> node =
        start(1, "1=memory:1", damaged, MemoryNetwork.threaded().newTransport())) {
      NodeMetrics.bind(node, registry);

      assertThat(value("paxos.log.damaged.records")).isEqualTo(1);
    }
  }
}

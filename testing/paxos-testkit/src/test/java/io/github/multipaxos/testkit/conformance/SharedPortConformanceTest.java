package io.github.multipaxos.testkit.conformance;

import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.shared.SharedPort;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** The same for a group of a host, whose loop and port go on when its transport closes. */
@Tag("full")
class SharedPortConformanceTest extends NettyTransportConformanceTest {

  private final Map<Member, SharedPort> ports = new HashMap<>();
  private boolean closesHosts; // each transport has a host of its own

  @AfterEach
  void closeHosts() {
    ports.values().forEach(SharedPort::close);
  }

  @Override
  public Transport newTransport() {
    return (Transport)
        Proxy.newProxyInstance(
            Transport.class.getClassLoader(), new Class<?>[] {Transport.class}, new Replica());
  }

  /** The threads belong to the host. */
  @Test
  @ResourceLock(Resources.GLOBAL)
  @Override
  @SuppressWarnings("JUnitMethodInvoked") // It repeats that test under other conditions.
  public void endsAllThreadsOnClose() throws Exception {
    closesHosts = true;
    super.endsAllThreadsOnClose();
  }

  /** So does the address. */
  @Test
  @Override
  @SuppressWarnings("JUnitMethodInvoked") // It repeats that test under other conditions.
  public void refusesToStartOnAnAddressInUse() throws Exception {
    closesHosts = true;
    super.refusesToStartOnAnAddressInUse();
  }

  private synchronized SharedPort portOf(Identity self, Members members) throws IOException {
    Member host = members.get(self.node()).orElseThrow();
    if (closesHosts || !ports.containsKey(host)) {
      ports.put(host, SharedPort.open(self.cluster(), host, NettyOptions.defaults()));
    }
    return ports.get(host);
  }

  /** Learns its host only when it starts. */
  private final class Replica implements InvocationHandler {
    private volatile Transport transport = NettyTransport.create();
    private volatile SharedPort port;

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      if (method.getName().equals("start") && port == null) {
        port = portOf((Identity) arguments[0], (Members) arguments[1]);
        transport = port.group("orders", NettyOptions.defaults());
      } else if (method.getName().equals("close") && closesHosts && port != null) {
        port.close();
      }
      try {
        return method.invoke(transport, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }
}

package io.github.multipaxos.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.groups.HostProcess.Reply;
import io.github.multipaxos.testkit.process.ProcessSuspension;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.testkit.proxy.TcpProxy;
import io.github.multipaxos.transport.netty.Loopback;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Freezes, cuts off, kills and replaces hosts with 100 groups and TLS, under load. After each fault
 * every group must serve on every host that can, and in the end its history must be linearizable.
 */
@Tag("full")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
class GroupsIT {

  private static final int HOSTS = 4;
  private static final int GROUPS = ListHost.GROUPS.size();

  private final List<Integer> ports = Stream.generate(Loopback::freePort).limit(HOSTS).toList();

  /** By the ids of the calling and the called host. */
  private final Map<List<Integer>, TcpProxy> links = new HashMap<>();

  private final ListWorkload workload = new ListWorkload();
  private final List<HostProcess> started = new ArrayList<>();

  @TempDir private Path directory;

  @BeforeEach
  void writeFiles() throws Exception {
    X509Bundle authority =
        new CertificateBuilder().subject("CN=ca").setIsCertificateAuthority(true).buildSelfSigned();
    for (int id = 1; id <= HOSTS; id++) {
      X509Bundle issued =
          new CertificateBuilder()
              .subject("CN=host")
              .addSanUriName("paxos://" + ListHost.CLUSTER + "/" + id)
              .buildIssuedBy(authority);
      Path files = Files.createDirectory(directory.resolve("host-" + id));
      Files.writeString(files.resolve("tls.crt"), issued.getCertificatePEM());
      Files.writeString(files.resolve("tls.key"), issued.getPrivateKeyPEM());
      Files.writeString(files.resolve("ca.crt"), authority.getCertificatePEM());
      Files.writeString(files.resolve("hosts"), link(id));
    }
  }

  /**
   * Returns the file with which a host resolves all names to a loopback address of its own, which
   * tells who calls, and starts the proxies on that address.
   */
  private String link(int from) throws IOException {
    String gateway = "127.0.1." + from;
    StringBuilder names = new StringBuilder();
    for (int to = 1; to <= HOSTS; to++) {
      links.put(
          List.of(from, to), TcpProxy.on(InetAddress.getAllByName(gateway)[0], ports.get(to - 1)));
      names.append(gateway + " host-" + to + "\n");
    }
    return names.toString();
  }

  private String address(int id) {
    return "host-" + id + ":" + ports.get(id - 1);
  }

  @AfterEach
  void stop() {
    workload.close();
    started.forEach(HostProcess::close);
    links.values().forEach(TcpProxy::close);
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES) // its JVMs may share a fraction of a core
  void everyGroupStaysLinearizableAndServesAfterEachFault() throws IOException {
    Files.createFile(
        Files.createDirectory(directory.resolve("host-1/data")).resolve("new-cluster"));
    HostProcess one = start(1, "found");
    HostProcess two = start(2, "found");
    HostProcess three = start(3, "found");
    workload.awaitProgress("the start", one, two, three);

    freeze(one, two, three);
    cutOff(two, one, three);

    awaitLeading(three);
    three.close();
    HostProcess four = start(4, "join");
    workload.awaitProgress("the loss of host 3", one, two);

    // All that have the data die while some groups have changed their members and others have not.
    workload.slowDown();
    awaitChanged(GROUPS / 3, one, replaceThree(one));
    one.close();
    two.close();
    HostProcess oneAgain = start(1, "restart");
    HostProcess twoAgain = start(2, "restart");
    workload.awaitProgress("the restart of hosts 1 and 2", oneAgain, twoAgain);
    Reply reply;
    int attempts = 0;
    do { // a group that changes its leader may leave the outcome unknown
      CompletableFuture<Reply> repeated = replaceThree(twoAgain);
      awaitChanged(GROUPS, twoAgain, repeated);
      reply = Wait.await().until(() -> repeated.getNow(null), Objects::nonNull);
    } while (!reply.isOk() && ++attempts < 10);
    assertThat(reply).matches(Reply::isOk);

    oneAgain.close(); // a majority is left only if the new host votes in every group
    workload.awaitProgress("the replacement and the loss of host 1", twoAgain, four);
    workload.verify();
  }

  private void freeze(HostProcess frozen, HostProcess one, HostProcess other) throws IOException {
    awaitLeading(frozen);
    ProcessSuspension suspension = ProcessSuspension.of(frozen.child().process().toHandle());
    try (suspension) {
      workload.awaitProgress("freezing a host", one, other);
      workload.readAll(frozen); // it wakes up to these, and still takes itself for a leader
    }
    workload.awaitProgress("thawing it", frozen, one, other);
  }

  private void cutOff(HostProcess alone, HostProcess one, HostProcess other) {
    awaitLeading(alone);
    links.keySet().stream()
        .filter(ends -> ends.contains(alone.id()))
        .map(links::get)
        .forEach(TcpProxy::hold);
    long mark = workload.mark();
    workload.awaitProgress("cutting a host off", one, other);
    workload.readAll(alone);
    alone.ask("leads").join(); // it has begun the reads
    assertThat(workload.groupsServed(alone, mark)).as("groups served without a majority").isZero();
    links.values().forEach(TcpProxy::heal);
    workload.awaitProgress("healing the network", alone, one, other);
  }

  private static void awaitChanged(int groups, HostProcess host, CompletableFuture<Reply> change) {
    AtomicInteger changed = new AtomicInteger();
    Wait.await("the change of " + groups + " groups")
        .watching(changed::get)
        .pollDelay(Duration.ZERO)
        .until(
            () -> {
              if (!change.isDone()) {
                changed.set(count(host, "knows 4"));
              }
              return changed.get() >= groups || change.isDone();
            });
  }

  /** A fault should hit leaders as well as followers. */
  private static void awaitLeading(HostProcess host) {
    Wait.await("leaders on host " + host.id()).until(() -> count(host, "leads") >= GROUPS / 10);
  }

  private static int count(HostProcess host, String request) throws Exception {
    Reply reply = host.ask(request).get();
    assertThat(reply).as("reply of %s", host).matches(Reply::isOk);
    return Integer.parseInt(reply.text());
  }

  private CompletableFuture<Reply> replaceThree(HostProcess at) {
    return at.ask("replace 3 4 " + address(4));
  }

  private HostProcess start(int id, String mode) throws IOException {
    String members =
        mode.equals("join")
            ? address(id)
            : "1=" + address(1) + ",2=" + address(2) + ",3=" + address(3);
    HostProcess host = new HostProcess(id, directory.resolve("host-" + id), mode, members);
    started.add(host);
    workload.add(host);
    return host;
  }
}

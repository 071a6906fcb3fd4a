package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.operations.NodeMetrics;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the ports that a replica or a witness opens for its settings. */
@Tag("full")
@SuppressWarnings("try") // A replica or socket only has to be open.
class ReplicaPortsTest {

  private final int clients = Loopback.freePort();
  private final int status = Loopback.freePort();
  @TempDir private Path directory;

  static final class Sum extends TableMachine<Sum.State, Long, Long> {
    record State(Table<String, Long> sums) {}

    @Override
    public String name() {
      return "sum";
    }

    @Override
    public Long apply(Long amount, Moment at) {
      return state().sums().merge("all", amount, Long::sum);
    }
  }

  private Settings member(int id, Object members) {
    return Settings.of(
        Map.of(
            "id",
            id,
            "members",
            members,
            "data",
            directory.resolve("d" + id),
            "segment-bytes",
            "1m",
            "operation-timeout",
            "90s",
            "tables.max-bytes",
            "8m"));
  }

  private Settings ports() {
    return Settings.of(
        Map.of("serve.listen", "127.0.0.1:" + clients, "status.listen", "127.0.0.1:" + status));
  }

  private String get(String path) throws IOException {
    try (InputStream in = URI.create("http://127.0.0.1:" + status + path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static boolean isOpen(int port) {
    try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (ConnectException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aWitnessJoinsAllGroupsAndHasOnlyItsStatusPort() throws Exception {
    String address = "127.0.0.1:" + Loopback.freePort();
    String first = Loopback.members(1).toString();
    FutureTask<Void> witness =
        new FutureTask<>(
            () -> {
              Replica.runWitness("sum", ports().or(member(2, first + ",2=" + address)), "other");
              return null;
            });
    Thread thread = new Thread(witness);

    try (var main = Replica.start(new Sum(), member(1, first));
        var other = Replica.builder(new Sum()).node(main.host().group("other")).start()) {
      main.host().whenReady().get();
      thread.start();
      main.host().changeMembers(it -> it.addWitness(2, address)).get();

      assertThat(main.propose(1L).get() + other.propose(2L).get()).isEqualTo(3);
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptionsMatching( // The witness does not listen yet, or lacks the group.
              it -> it instanceof ConnectException || it instanceof FileNotFoundException)
          .until(() -> get("/groups/other/status").contains("\"witness\":true"));
      assertThat(isOpen(clients)).isFalse();
    } finally {
      thread.interrupt();
      thread.join();
    }
    assertThatThrownBy(witness::get).hasCauseInstanceOf(InterruptedException.class);
    assertThat(isOpen(status)).isFalse();
  }

  @Test
  void aWitnessRefusesAFleet() {
    assertThatThrownBy(() -> Replica.runWitness("sum", Settings.of(Map.of("fleet.size", 3))))
        .hasMessageContainingAll("fleet.size", "join-as");
  }

  @Test
  void theClientPortIsOpenOnlyBetweenItsOptionsAndClose() throws IOException {
    List<Boolean> seen = new ArrayList<>();
    var builder = Replica.builder(new Sum()).settings(ports().or(member(1, Loopback.members(1))));
    try (var _ = builder.port(it -> seen.add(isOpen(clients))).start()) {
      seen.add(isOpen(clients));
    }

    assertThat(seen).containsExactly(false, true);
    assertThat(isOpen(clients)).isFalse();
  }

  @Test
  void aPortNeedsTheSettingsOfAHost() {
    assertThatThrownBy(Replica.builder(new Sum()).authorizer(Authorizer.allowingAll())::start)
        .hasMessageContaining("call settings(…) too");
  }

  @Test
  void theProbeOfTheChartWaitsForTheClientPort() throws Exception {
    Settings settings = ports().or(member(1, Loopback.members(1)));
    try (PaxosHost host = PaxosHost.builder().settings(settings).start();
        var replica = Replica.builder(new Sum()).node(host.main()).start()) {
      await().atMost(Duration.ofMinutes(1)).until(() -> codeOf("/ready") == 200);
      assertThat(codeOf("/ready?serving")).isEqualTo(503);
      assertThat(codeOf("/ready?serving=true")).isEqualTo(503);
      assertThat(codeOf("/ready?serving=perhaps")).isEqualTo(400);
      assertThat(codeOf("/live?serving")).isEqualTo(200);

      try (var _ = ClientServer.builder(replica.endpoint()).settings(settings).start()) {
        assertThat(codeOf("/ready?serving")).isEqualTo(200);
      }
      assertThat(codeOf("/ready?serving")).isEqualTo(503);
    }
  }

  private int codeOf(String path) throws IOException {
    URL url = URI.create("http://127.0.0.1:" + status + path).toURL();
    HttpURLConnection connection = (HttpURLConnection) url.openConnection();
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }

  /** Returns the settings of a certificate for 9.5 days, whose authority lasts 5.5 days. */
  private Settings certificate() throws Exception {
    X509Bundle authority =
        new CertificateBuilder()
            .subject("CN=ca")
            .notAfter(Instant.now().plus(Duration.ofHours(132)))
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    X509Bundle own =
        new CertificateBuilder()
            .subject("CN=port")
            .notAfter(Instant.now().plus(Duration.ofHours(228)))
            .buildIssuedBy(authority);
    return Settings.of(
        Map.of(
            "serve.tls.cert-file",
                Files.writeString(directory.resolve("crt"), own.getCertificatePEM()),
            "serve.tls.key-file",
                Files.writeString(directory.resolve("key"), own.getPrivateKeyPEM()),
            "serve.tls.ca-cert-file",
                Files.writeString(directory.resolve("ca"), authority.getCertificatePEM())));
  }

  @Test
  void theStatusShowsWhenTheChainOfTheClientPortExpires() throws Exception {
    try (var replica =
        Replica.start(new Sum(), certificate().or(ports()).or(member(1, Loopback.members(1))))) {
      replica.whenReady().get();

      assertThat(get("/status.txt")).contains("certificate of the client port: expires in 5 days");
      assertThat(get("/status")).contains("\"serveCertificateValidSeconds\":47");
      assertThat(get("/metrics"))
          .contains("paxos_serve_certificate_valid_seconds{cluster=\"sum\",node=\"1\"} 47");
    }
  }

  @Test
  void theCertificateOfAContextIsKnownWithoutAClient() throws Exception {
    var context = RotatingContext.of(KeyFiles.from(certificate(), "serve.tls").orElseThrow()).get();
    var registry = new SimpleMeterRegistry();
    try (var replica = Replica.start(new Sum(), member(1, Loopback.members(1)))) {
      NodeMetrics.bind(replica.node(), registry);
      var gauge = registry.get("paxos.serve.certificate.valid").gauge();

      var port =
          ClientServer.builder(replica.endpoint()).bind("127.0.0.1").port(0).tls(context).start();
      try (port) {
        assertThat(gauge.value() / 86_400).isBetween(9.0, 10.0);
      }

      assertThat(gauge.value()).isNaN();
    }
  }
}

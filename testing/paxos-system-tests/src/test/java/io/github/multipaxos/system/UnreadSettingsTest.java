package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.examples.kv.store.KvCodec;
import io.github.multipaxos.examples.kv.store.KvStateMachine;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that each setting of a member takes effect, or stops its start. */
@Isolated // binds a port again at once
@SuppressWarnings("try") // The members are reached through their ports.
class UnreadSettingsTest {

  private static final String PASSWORD = "a long password";

  private final int status = Loopback.freePort();
  @TempDir private Path directory;

  private Settings member(Map<String, Object> more) {
    Path data = directory.resolve("data");
    return Settings.of(more)
        .or(
            Settings.of(
                Map.of(
                    "id", 1, "members", Loopback.members(1), "data", data, "segment-bytes", "1m")));
  }

  private Settings withStatus() {
    return member(Map.of("status.listen", "127.0.0.1:" + status, "status.password", PASSWORD));
  }

  private Settings tls() throws Exception {
    X509Bundle authority =
        new CertificateBuilder().subject("CN=ca").setIsCertificateAuthority(true).buildSelfSigned();
    X509Bundle own =
        new CertificateBuilder()
            .subject("CN=1")
            .addSanUriName("paxos://default/1")
            .buildIssuedBy(authority);
    return Settings.of(
        Map.of(
            "tls.cert-file", Files.writeString(directory.resolve("crt"), own.getCertificatePEM()),
            "tls.key-file", Files.writeString(directory.resolve("key"), own.getPrivateKeyPEM()),
            "tls.ca-cert-file",
                Files.writeString(directory.resolve("ca"), authority.getCertificatePEM())));
  }

  private static PaxosNode.Builder<?, ?> node(Settings settings) {
    return PaxosNode.builder(new KvStateMachine(), new KvCodec())
        .settings(settings)
        .log(FileLog.from(settings))
        .transport(NettyTransport.create());
  }

  private int codeOf(String path) throws IOException {
    var connection =
        (HttpURLConnection)
            URI.create("http://127.0.0.1:" + status + path).toURL().openConnection();
    try {
      return connection.getResponseCode();
    } finally {
      connection.disconnect();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "tls.cert-file, a, NettyOptions.defaults().with(settings)",
    "listen, 127.0.0.1, NettyOptions.defaults().with(settings)",
    "serve.listen, 127.0.0.1:1, no port for clients",
    "password, secret, no port for clients",
    "status.password, secret, without status.listen",
    "status.listen, 0.0.0.0:0, set status.password"
  })
  void aNodeRefusesWhatWouldHaveNoEffectBeforeItWritesAnything(
      String key, String value, String advice) {
    assertThatIllegalArgumentException()
        .isThrownBy(node(member(Map.of(key, value))).settings(Settings.of(Map.of()))::start)
        .withMessageContaining(advice)
        .withMessageNotContaining("secret");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aNodeNeedsItsTransportToReadTheKeysThatOthersBorrow() throws Exception {
    Settings settings =
        tls().or(member(Map.of("status.listen", "127.0.0.1:0", "status.tls", true)));
    assertThat(OperationsOptions.from(settings)).isPresent();
    RemoteClient.builder(new ReplicaPortsTest.Sum().service()).settings(settings);

    assertThatIllegalArgumentException()
        .isThrownBy(node(settings)::start)
        .withMessageStartingWith("tls.ca-cert-file has no effect");
    node(settings)
        .transport(NettyTransport.create(NettyOptions.defaults().with(settings)))
        .start()
        .close();
  }

  @Test
  void aGroupRefusesTheTlsThatItsHostLacks() throws Exception {
    Settings tls = tls();
    try (PaxosHost host = PaxosHost.builder().settings(member(Map.of())).start()) {
      assertThatIllegalArgumentException()
          .isThrownBy(
              () ->
                  Replica.builder(new ReplicaPortsTest.Sum())
                      .node(host.main().andThen(it -> it.settings(tls)))
                      .start())
          .withMessageContaining("give the settings to its host");
    }
  }

  @Test
  void aNodeServesItsStatusAtEachStartUntilItCloses() throws IOException {
    Settings settings = withStatus();
    for (int start = 0; start < 2; start++) {
      try (var _ = node(settings).start()) {
        assertThat(codeOf("/live")).isEqualTo(200);
        assertThat(codeOf("/status")).isEqualTo(401);
      }
      assertThatIOException().isThrownBy(() -> codeOf("/live"));
    }
  }

  @Test
  void aServerOfTheApplicationTakesOverTheStatusPortOnlyWithItsPassword() throws IOException {
    Settings settings = withStatus();
    try (var node = node(settings).start()) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> OperationsServer.start(node, OperationsOptions.onPort(status)))
          .withMessageStartingWith("status.password would have no effect");

      try (var own = OperationsServer.start(node, OperationsOptions.from(settings).orElseThrow())) {
        node.close();
        assertThat(codeOf("/status")).isEqualTo(401);
      }
    }
  }

  @Test
  void aClientPortDoesNotOpenWithoutThePasswordOfItsHost() throws IOException {
    Settings settings = member(Map.of("serve.password", PASSWORD));
    try (PaxosHost host = PaxosHost.builder().settings(settings).start();
        var replica = Replica.builder(new ReplicaPortsTest.Sum()).node(host.main()).start()) {
      ClientServer.Builder<?> server = ClientServer.builder(replica.endpoint()).port(0);

      assertThatIllegalArgumentException()
          .isThrownBy(server::start)
          .withMessageStartingWith("serve.password has no effect");
      server.settings(settings).start().close();
    }
  }
}

package io.github.multipaxos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.Total;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.credentials.ClientContexts;
import io.github.multipaxos.transport.netty.credentials.PemFiles;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Serves the status page with the certificate of the node. */
class EncryptedEndpointTest {

  @TempDir private Path directory;
  private final Total.Cluster cluster = Total.cluster(1);
  private final Terminal terminal = new Terminal();
  private X509Bundle authority;
  private OperationsServer node;

  @BeforeEach
  void serve() throws Exception {
    authority = authority("ours");
    PemFiles files = issue("node", authority);
    node =
        OperationsServer.start(
            cluster.node(1),
            new OperationsOptions(new InetSocketAddress("127.0.0.1", 0), new RotatingContext(files))
                .withChanges());
    cluster.node(1).propose(7L).join();
  }

  @AfterEach
  void close() {
    node.close();
    cluster.close();
  }

  private static X509Bundle authority(String name) throws Exception {
    return new CertificateBuilder()
        .subject("CN=" + name)
        .setIsCertificateAuthority(true)
        .buildSelfSigned();
  }

  private PemFiles issue(String name, X509Bundle issuer) throws Exception {
    return issue(name, issuer, "paxos://memory/" + (name.equals("node") ? "1" : name));
  }

  private PemFiles issue(String name, X509Bundle issuer, String uri) throws Exception {
    X509Bundle issued =
        new CertificateBuilder()
            .subject("CN=" + name)
            .addSanUriName(uri)
            .addSanDnsName("localhost")
            .buildIssuedBy(issuer);
    return new PemFiles(
        Files.writeString(directory.resolve(name + ".crt"), issued.getCertificatePEM()),
        Files.writeString(directory.resolve(name + ".key"), issued.getPrivateKeyPEM()),
        Files.writeString(directory.resolve(name + ".ca"), issuer.getCertificatePEM()));
  }

  private int ask(PemFiles files, String subcommand) {
    return terminal.ask(
        node,
        subcommand,
        "--tls-cert-file",
        files.certificateChain(),
        "--tls-key-file",
        files.privateKey(),
        "--tls-ca-cert-file",
        files.authorities());
  }

  @Test
  void servesClientsWithACertificateOfTheCluster() throws Exception {
    PemFiles operator = issue("operator", authority);

    assertThat(ask(operator, "status")).as(terminal.err()).isZero();
    assertThat(terminal.out()).startsWith("node 1 of cluster memory is ready");
    assertThat(ask(operator, "snapshot")).as(terminal.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://wiki.example/", "paxos://memory-2/1", "paxos://other/memory/1"})
  void refusesAnotherCertificateOfItsAuthority(String uri) throws Exception {
    PemFiles other = issue("other", authority, uri);

    assertThat(ask(other, "status")).isEqualTo(77);
    assertThat(ask(other, "snapshot")).isEqualTo(77);
    assertThat(terminal.err())
        .contains("URI:paxos://memory/operator")
        .doesNotContain("PAXOS_STATUS_PASSWORD");
  }

  @Test
  void servesItsOwnCertificateThatNamesOnlyAHost() throws Exception {
    PemFiles own = issue("own", authority, "https://localhost/");
    node.close();
    node =
        OperationsServer.start(
            cluster.node(1), OperationsOptions.onPort(0).withTls(new RotatingContext(own)));

    assertThat(ask(own, "status")).as(terminal.err()).isZero();
  }

  @Test
  void requiresItsPasswordBesideAnyCertificate() throws Exception {
    PemFiles own = issue("node", authority);
    String password = "a long password";
    var options =
        new OperationsOptions(new InetSocketAddress("127.0.0.1", 0), Optional.of(password));
    node.close();
    node = OperationsServer.start(cluster.node(1), options.withTls(new RotatingContext(own)));

    assertThat(ask(own, "status")).isEqualTo(77);
    assertThat(terminal.err()).startsWith("the password is required; set PAXOS_STATUS_PASSWORD");
    Path file = Files.writeString(directory.resolve("password"), password);
    assertThat(
            terminal.ask(
                node, "status", "--password-file", file, "--tls-ca-cert-file", own.authorities()))
        .isZero();
  }

  @Test
  void servesWithTheKeyStoreOfItsSettings() throws Exception {
    Path store = directory.resolve("node.p12");
    char[] password = "hunter2".toCharArray();
    try (OutputStream out = Files.newOutputStream(store)) {
      new CertificateBuilder()
          .subject("CN=stored")
          .addSanUriName("paxos://memory/1")
          .buildIssuedBy(authority)
          .toKeyStore(password)
          .store(out, password);
    }
    Settings settings =
        Settings.of(
            Map.of(
                "STATUS_LISTEN", "127.0.0.1:0",
                "STATUS_TLS", "true",
                "TLS_KEY_STORE", store,
                "TLS_KEY_STORE_PASSWORD", "hunter2\n",
                "TLS_CA_CERT_FILE", directory.resolve("node.ca")));
    node.close();
    node = OperationsServer.start(cluster.node(1), OperationsOptions.from(settings).orElseThrow());

    assertThat(ask(issue("operator", authority), "members")).as(terminal.err()).isZero();
  }

  @Test
  void takesAClientCertificateFromAKeyStore() throws Exception {
    Path store = directory.resolve("operator.p12");
    char[] password = "hunter2".toCharArray();
    try (OutputStream out = Files.newOutputStream(store)) {
      new CertificateBuilder()
          .subject("CN=operator")
          .addSanUriName("paxos://memory/operator")
          .addExtendedKeyUsageClientAuth()
          .buildIssuedBy(authority)
          .toKeyStore(password)
          .store(out, password);
    }
    Path backup = directory.resolve("backup");

    int code =
        terminal.ask(
            node,
            "backup",
            backup,
            "--tls-key-store=" + store,
            "--tls-key-store-password-file="
                + Files.writeString(directory.resolve("p"), "hunter2\n"),
            "--tls-ca-cert-file=" + directory.resolve("node.ca"));

    assertThat(code).as(terminal.err()).isZero();
    assertThat(backup).isNotEmptyFile();
  }

  @Test
  void asksAClientThatKnowsOnlyTheAuthorityForMore() {
    assertThat(terminal.ask(node, "status", "--tls-ca-cert-file", directory.resolve("node.ca")))
        .isEqualTo(77);
    assertThat(terminal.err()).startsWith("a client certificate is required");
  }

  @Test
  void answersProbesWhileConnectionsAreIdleOrSlow() throws Exception {
    SSLContext context = ClientContexts.trusting(directory.resolve("node.ca"), Secret.EMPTY);
    HttpClient client = HttpClient.newBuilder().sslContext(context).build();
    List<Socket> others = new ArrayList<>();
    try {
      for (int i = 0; i < 100; i++) {
        others.add(new Socket(InetAddress.getLoopbackAddress(), node.page().getPort()));
        if (i < 16) {
          others.get(i).getOutputStream().write(22); // the first byte of a handshake
        }
      }
      assertThat(get(client, "live").body()).isEqualTo("live\n");
    } finally {
      for (Socket other : others) {
        other.close();
      }
    }
  }

  /** A name would have come from a name server, for which probes must not wait. */
  @Test
  void knowsClientsByTheirAddressesOnly() throws Exception {
    X509Bundle server = new CertificateBuilder().subject("CN=server").buildIssuedBy(authority);
    ClientAddresses clients = new ClientAddresses();
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(server.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {clients}, null);
    node.close();
    node =
        OperationsServer.start(cluster.node(1), OperationsOptions.onPort(0).withTls(() -> context));

    assertThat(ask(issue("operator", authority), "members")).as(terminal.err()).isZero();
    assertThat(clients.latest).isEqualTo("127.0.0.1");
  }

  /** Accepts every client, and notes what the server knows of its address. */
  private static final class ClientAddresses extends X509ExtendedTrustManager {
    private volatile String latest = "";

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
      latest = socket.getInetAddress().toString();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
      latest = engine.getPeerHost();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  @Test
  void refusesOtherClients() throws Exception {
    assertThat(terminal.ask(node, "status")).isEqualTo(69); // in clear text
    assertThat(ask(issue("stranger", authority("theirs")), "status")).isEqualTo(69);
    assertThat(terminal.err()).contains("its certificate is not trusted", "--tls-ca-cert-file");
  }

  @Test
  void answersProbesWithoutACertificateAndNothingElse() throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("ours", authority.getCertificate());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(null, trust.getTrustManagers(), null);
    HttpClient client = HttpClient.newBuilder().sslContext(context).build();

    assertThat(get(client, "ready").body()).isEqualTo("ready\n");
    assertThat(get(client, "status").statusCode()).isEqualTo(401);
  }

  private HttpResponse<String> get(HttpClient client, String path) throws Exception {
    String page = "https://localhost:" + node.page().getPort() + "/";
    return client.send(
        HttpRequest.newBuilder(URI.create(page + path)).build(), BodyHandlers.ofString());
  }
}

package io.github.multipaxos.examples.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.ExtendedKeyUsage;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the containers of the manifest for Kubernetes as processes of this machine: with their
 * arguments and variables, the certificate that the page about Kubernetes asks for, and their
 * probes. Only names, ports and paths differ.
 */
@Tag("full")
class ManifestIT {

  private static final Duration MAX_WAIT = Duration.ofSeconds(90);
  private static final Path DOCS = Path.of("..", "docs");
  private static final Pattern POD = Pattern.compile("(?m)^  (kv-\\d): (--.*)$");
  private static final Pattern ARGUMENTS = Pattern.compile("args:\\n((?: +- .*\\n)+)");
  private static final Pattern ARGUMENT = Pattern.compile("- \"?([^\"\\n]+)\"?\\n");
  private static final Pattern VARIABLE = Pattern.compile("name: (\\w+).*\\n +value: (\\S+)\\n");
  private static final Pattern PROBE = Pattern.compile("path: (/\\w+)\\n");
  private static final Pattern PAGE = Pattern.compile("status=https://\\S+:(\\d+)/");

  @TempDir private Path directory;
  private final List<Process> processes = new ArrayList<>();
  private String manifest = "";

  /** Reads the manifest with the paths and addresses of this machine. */
  @BeforeEach
  void prepare() throws Exception {
    manifest =
        Files.readString(DOCS.resolve("operations/kubernetes.yml"))
            .replace("/tls/", Files.createDirectory(directory.resolve("tls")) + "/")
            .replace("/etc/kv/", Files.createDirectory(directory.resolve("members")) + "/")
            .replace("--status-port=8081", "--status-port=0");
    for (int pod = 0; pod < 3; pod++) {
      manifest = manifest.replace("kv-" + pod + ".kv:7001", "127.0.0.1:" + Loopback.freePort());
    }
    writeSecret(directory.resolve("tls"));
  }

  /** Issues the certificate that the page describes. */
  private static void writeSecret(Path secret) throws Exception {
    X509Bundle authority =
        new CertificateBuilder()
            .subject("CN=authority")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    CertificateBuilder builder =
        new CertificateBuilder()
            .subject("CN=kv")
            .addExtendedKeyUsage(ExtendedKeyUsage.PKIX_KP_SERVER_AUTH)
            .addExtendedKeyUsage(ExtendedKeyUsage.PKIX_KP_CLIENT_AUTH);
    String page = Files.readString(DOCS.resolve("operate/deploying.md"));
    groups(Pattern.compile("dnsNames: \\[([^]]+)]"), page).forEach(builder::addSanDnsName);
    List<String> uris = groups(Pattern.compile("(paxos://default/\\d)"), page);
    assertThat(uris).isNotEmpty();
    for (String uri : uris) {
      builder.addSanUriName(uri);
    }
    X509Bundle issued = builder.buildIssuedBy(authority);
    Files.writeString(secret.resolve("tls.crt"), issued.getCertificatePEM());
    Files.writeString(secret.resolve("tls.key"), issued.getPrivateKeyPEM());
    Files.writeString(secret.resolve("ca.crt"), authority.getCertificatePEM());
  }

  private static List<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(it -> it.group(1)).toList();
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly();
      process.waitFor();
    }
  }

  private Process start(Path output, Path jar, List<String> arguments) throws IOException {
    Map<String, String> variables = new HashMap<>();
    VARIABLE.matcher(manifest).results().forEach(it -> variables.put(it.group(1), it.group(2)));
    assertThat(variables).isNotEmpty();
    variables.replaceAll((name, value) -> value.replace("\"", ""));
    variables.put("KV_PASSWORD", "for the clients");
    variables.put("PAXOS_STATUS_PASSWORD", "for the operators");
    Process process =
        Jvm.small(192).jar(jar).addAll(arguments).environment(variables).start(output).process();
    processes.add(process);
    return process;
  }

  private Process startPod(MatchResult pod) throws IOException {
    String name = pod.group(1);
    Files.writeString(directory.resolve("members").resolve(name), pod.group(2));
    String data = directory.resolve("data-" + name).toString();
    List<String> arguments = new ArrayList<>();
    arguments.add("--port=0"); // the only option that the manifest does not have
    for (String argument : groups(ARGUMENT, groups(ARGUMENTS, manifest).get(0))) {
      arguments.add(argument.replace("$(POD_NAME)", name).replace("/data/kv", data));
    }
    return start(directory.resolve(name), KvProcess.JAR, arguments);
  }

  private int awaitPage(String pod) {
    await("pod " + pod)
        .atMost(MAX_WAIT)
        .untilAsserted(
            () -> assertThat(Files.readString(directory.resolve(pod))).containsPattern(PAGE));
    try {
      return Integer.parseInt(groups(PAGE, Files.readString(directory.resolve(pod))).get(0));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void startsThreeNodesThatPassTheirProbes() throws Exception {
    List<MatchResult> pods = POD.matcher(manifest).results().toList();
    assertThat(pods).hasSize(3);
    String permanent = manifest;
    manifest = permanent.replaceFirst("(KV_BOOTSTRAP.*\\n.*)false", "$1true"); // as the page does
    for (MatchResult pod : pods) {
      startPod(pod);
    }
    awaitProbes(pods);
    for (MatchResult pod : pods) {
      awaitAChosenSlot(pod.group(1));
    }
    for (Process process : processes) {
      process.destroy();
      process.waitFor();
    }
    manifest = permanent;
    for (MatchResult pod : pods) {
      startPod(pod);
    }
    awaitProbes(pods);

    Path output = directory.resolve("status");
    String endpoint = "127.0.0.1:" + awaitPage("kv-0");
    Process paxos = start(output, PaxosTool.JAR, List.of("status", "--endpoint", endpoint));
    assertThat(paxos.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(Files.readString(output)).startsWith("node 1 of cluster default is ready");
    assertThat(paxos.exitValue()).isZero();
  }

  @Test
  void refusesAnEmptyVolume() throws Exception {
    Process pod = startPod(POD.matcher(manifest).results().findFirst().orElseThrow());

    assertThat(pod.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(pod.exitValue()).isOne();
    assertThat(directory.resolve("kv-0")).content().contains("contains no log", "KV_BOOTSTRAP");
    assertThat(directory.resolve("data-kv-0")).doesNotExist();
  }

  private void awaitAChosenSlot(String pod) throws Exception {
    HttpClient client = HttpClient.newBuilder().sslContext(trustingAll()).build();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + awaitPage(pod) + "/status.txt"))
            .header("Authorization", "Bearer for the operators")
            .build();
    await(pod)
        .atMost(MAX_WAIT)
        .untilAsserted(
            () ->
                assertThat(client.send(request, BodyHandlers.ofString()).body())
                    .containsPattern("slots: [1-9]"));
  }

  private void awaitProbes(List<MatchResult> pods) throws Exception {
    HttpClient kubelet = HttpClient.newBuilder().sslContext(trustingAll()).build();
    for (MatchResult pod : pods) {
      int port = awaitPage(pod.group(1));
      List<String> probes = groups(PROBE, manifest);
      assertThat(probes).containsExactly("/live", "/live", "/ready");
      for (String probe : probes) {
        URI uri = URI.create("https://127.0.0.1:" + port + probe);
        await(pod.group(1) + probe)
            .atMost(MAX_WAIT)
            .untilAsserted(() -> assertThat(get(kubelet, uri).statusCode()).isEqualTo(200));
      }
    }
  }

  private static HttpResponse<String> get(HttpClient client, URI uri) throws Exception {
    return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  /** Returns the context of a client that checks no certificate, as the probes of Kubernetes. */
  private static SSLContext trustingAll() throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new TrustingManager()}, null);
    return context;
  }
}

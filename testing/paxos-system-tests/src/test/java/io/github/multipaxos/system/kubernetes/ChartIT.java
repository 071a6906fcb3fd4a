package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.kubernetes.Programs.Result;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the chart without a control plane. */
@EnabledIfSystemProperty(named = Programs.DIRECTORY, matches = ".+")
class ChartIT {

  private static final String MANIFEST_VALUES =
      "--values=" + Programs.CHART.resolve("examples/manifest.yaml");

  private Site site;

  @BeforeEach
  void createSite(@TempDir Path directory) throws IOException {
    site = Site.in(directory);
  }

  @AfterEach
  void closeSite() {
    site.close();
  }

  private Result render(String option) {
    return new Programs(site).run("helm template kv", Programs.CHART, MANIFEST_VALUES, option);
  }

  @Test
  void rendersThePlainManifest() throws IOException {
    String manifest = Files.readString(Programs.OPERATIONS.resolve("kubernetes.yml"));

    assertThat(content(manifest)).isEqualTo(content(render("--set=replicas=3").orFail()));
  }

  /** Leaves out the hash of the pods, which a manifest that is edited by hand cannot keep. */
  private static List<String> content(String yaml) {
    return yaml.lines()
        .filter(it -> !it.matches("|---|#.*|.*multipaxos.github.io/pods.*"))
        .toList();
  }

  @Test
  void passesTheLinter() {
    Path values = Programs.CHART.resolve("examples/seats.yaml");

    assertThat(
            new Programs(site)
                .run("helm lint --strict", Programs.CHART, "--values", values)
                .orFail())
        .contains("0 chart(s) failed");
  }

  /** Returns the fields of the release kv in the namespace shop, with named secrets. */
  private Map<String, String> fields(String values) {
    return FrozenValues.rendered(
        new Programs(site)
            .run(
                "helm template kv --namespace=shop --set=tlsSecret=a,passwordsSecret=b",
                Programs.CHART,
                "--set=" + values)
            .orFail());
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas=3", "tlsSecret=a", "passwordsSecret=b"})
  void makesUpNoSecretWithoutACluster(String values) {
    new Programs(site)
        .run("helm template kv", Programs.CHART, "--set=" + values)
        .assertRefused("Argo CD", "tlsSecret and passwordsSecret", "--dry-run=server");
  }

  @Test
  void rendersTheSameAtEachSync() {
    assertThat(fields("replicas=3"))
        .isEqualTo(fields("replicas=3"))
        .doesNotContainKeys("Secret/a", "Secret/b");
  }

  @ParameterizedTest
  @CsvSource({
    "'', kv-{}.kv.drill.svc:7001",
    "kv-{}.kv.shop.svc.shop.example:7001, kv-{}.kv.drill.svc.shop.example:7001",
    "kv-{}.kv.shop:7001, kv-{}.kv.drill:7001",
    "kv-{}.kv.shop-east.example:7001, kv-{}.kv.shop-east.example:7001",
    "kv-{}.kv:7001, kv-{}.kv:7001"
  })
  void letsAPodThatIsCopiedToAnotherNamespaceCallOnlyItsOwn(String address, String called) {
    Map<String, String> fields = fields("address=" + address);

    assertThat(FrozenValues.seenIn("drill", fields))
        .containsEntry("pod.containers[kv-server].env[PAXOS_FLEET_ADDRESS].value", called);
    // A kubelet expands only the variables that come before.
    assertThat(fields.get("pod.containers[kv-server].env"))
        .doesNotContainPattern("PAXOS_FLEET_ADDRESS.*metadata\\.namespace");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kv-server           | replicas=3                | -XX:+IgnoreUnrecognizedVMOptions -XX:+AlwaysActAsServerClassMachine
          coordination-server | collector=zgc             | -XX:+UseZGC
          kv-server           | env.JDK_JAVA_OPTIONS=-Da  | -XX:+IgnoreUnrecognizedVMOptions -XX:+AlwaysActAsServerClassMachine -Da
          kv-server           | env.JDK_JAVA_OPTIONS=-XX:+Typo | -XX:+Typo
          application         | replicas=3                | -Djava.security.properties=/etc/paxos/java.security
          application         | collector=G1,env.JDK_JAVA_OPTIONS=-Da | -XX:+UseG1GC -Da
          """)
  void keepsTheCountersOfTheJvmOffTheVolume(String program, String values, String options) {
    assertThat(fields("program=" + program + "," + values))
        .containsEntry(
            "pod.containers[" + program + "].env[JDK_JAVA_OPTIONS].value",
            "-XX:+PerfDisableSharedMem " + options);
  }

  @ParameterizedTest
  @CsvSource({"'', G1", "-XX:+UseSerialGC, Serial"})
  void givesASmallServerG1UnlessItNamesACollector(String own, String collector) throws IOException {
    String options =
        fields("replicas=3").get("pod.containers[kv-server].env[JDK_JAVA_OPTIONS].value");
    Jvm jvm =
        Jvm.with(List.of("-XX:ActiveProcessorCount=1", "-Xlog:gc", "-version"))
            .environment(Map.of("JDK_JAVA_OPTIONS", options, "JAVA_TOOL_OPTIONS", own));

    Child child = jvm.start(site.directory().resolve("output"));

    assertThat(new Result(child.awaitExit(), child.output()).orFail())
        .contains("Using " + collector);
  }

  @Test
  void startsAJvmThatHasDroppedTheOptionForG1() throws IOException {
    String options =
        fields("replicas=3")
            .get("pod.containers[kv-server].env[JDK_JAVA_OPTIONS].value")
            .replace("AlwaysActAsServerClassMachine", "DroppedOption");
    Jvm jvm = Jvm.with(List.of("-version")).environment(Map.of("JDK_JAVA_OPTIONS", options));

    Child child = jvm.start(site.directory().resolve("output"));

    assertThat(new Result(child.awaitExit(), child.output()).orFail()).contains("DroppedOption");
  }

  @ParameterizedTest
  @CsvSource({
    "program=kv-server, httpGet.path, /live, 600",
    "'program=application,awaitPort=false', httpGet.path, /live, 600",
    "program=application, tcpSocket.port, clients, 43200",
    "'program=application,awaitPort=null', tcpSocket.port, clients, 43200",
    "'program=application,env.PAXOS_SERVE_LISTEN=0.0.0.0:8080', httpGet.path, /live, 43200",
    "'program=application,port=7101,env.PAXOS_SERVE_LISTEN=0.0.0.0:7101', httpGet.path, /live, 43200",
    "'program=application,env.PAXOS_SERVE_LISTEN=0.0.0.0:18080', tcpSocket.port, clients, 43200",
    "'program=application,env.PAXOS_SERVE_LISTEN.secretKeyRef.key=a', tcpSocket.port, clients, 43200",
    "'program=application,env=null', tcpSocket.port, clients, 43200",
    "'program=application,awaitPort=null,env.PAXOS_SERVE_LISTEN=0.0.0.0:8080', tcpSocket.port, clients, 43200",
    "'program=application,awaitPort=true,env.PAXOS_SERVE_LISTEN=0.0.0.0:8080', tcpSocket.port, clients, 43200",
    "'program=application,awaitPort=false,env.PAXOS_SERVE_LISTEN=0.0.0.0:8080', httpGet.path, /live, 600"
  })
  void leavesARestoreToTheLivenessProbeUnlessItAwaitsAPort(
      String values, String field, String target, String failures) {
    String program = values.replaceAll("program=|,.*", "");
    String probe = "pod.containers[" + program + "].startupProbe.";

    assertThat(fields(values))
        .containsEntry(probe + field, target)
        .containsEntry(probe + "failureThreshold", failures);
  }

  @Test
  void takesCallsWithThePasswordOfTheClientsUnlessTheApplicationSecuresThem() {
    String env = "pod.containers[application].env[PAXOS_SERVE_";
    String values = "program=application,calls=true";

    assertThat(fields(values))
        .containsEntry(env + "HTTP_LISTEN].value", "0.0.0.0:7201")
        .containsEntry(env + "TLS_CERT_FILE].value", "/tls/tls.crt")
        .containsEntry(env + "PASSWORD].valueFrom.secretKeyRef.key", "clients");
    assertThat(fields(values + ",calls=own").keySet())
        .noneMatch(it -> it.startsWith(env + "TLS") || it.startsWith(env + "PASSWORD"));
    assertThat(render("--set=" + values).orFail())
        .containsPattern("(?s)name: kv-clients.*port: 7201\\s+targetPort: calls");
  }

  @Test
  void takesAnAffinityAlsoWhereMachinesMayBeShared() {
    assertThat(fields("spread.machines=preferred,affinity.nodeAffinity.some=term"))
        .containsEntry("pod.affinity", "{nodeAffinity={some=term}}");
  }

  @Test
  void keepsTheTextOfVariables() {
    assertThat(
            render("--set-json=env={\"A\": \"no: #\\n'\", \"B\": 20000000, \"C\": false}").orFail())
        .contains("value: \"no: #\\n'\"", "value: \"20000000\"", "value: \"false\"");
  }

  @ParameterizedTest
  @CsvSource({
    "lost+found/1, true",
    "tmp/left-over, true",
    "kv/, true", // the init container was killed
    "kv/segment, false",
    "kv/.retired/segment, false",
    "other-path/segment, false",
    ".hidden, false"
  })
  void marksOnlyAnEmptyClaim(String content, boolean isMarked) throws IOException {
    Path claim = site.directory().resolve("the claim");
    Files.createDirectories(claim.resolve(content + "x").getParent());
    if (!content.endsWith("/")) {
      Files.createFile(claim.resolve(content));
    }
    String script =
        Files.readString(Programs.OPERATIONS.resolve("kubernetes.yml"))
            .replaceFirst("(?s).*- -ec\\s+- \\|\n(.*?)\n +env:.*", "$1");
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script);
    shell.redirectErrorStream(true).redirectOutput(site.directory().resolve("output").toFile());
    Programs.isolate(shell, Map.of("DATA", claim.resolve("kv").toString()));

    assertThat(Child.start(shell).awaitExit()).isZero();

    assertThat(Files.exists(claim.resolve("kv/.volume"))).isEqualTo(isMarked);
  }

  @ParameterizedTest
  @CsvSource({
    "replica=5, replica",
    "replicas=0, replicas",
    "replicas=16, replicas",
    "program=redis, coordination-server",
    "port=7001, choose another port",
    "calls=true, set program=application",
    "'program=application,calls=true,env.PAXOS_SERVE_CERTIFICATES=true', set calls=own",
    "address=db-{}.db:7001, must begin with kv-{}.kv",
    "env.PAXOS_DATA=/elsewhere, is set by the chart",
    "pod.volumes=none, is set by the chart",
    "pod.affinity=none, move yours to the value affinity",
    "podLabels.app=other, choose another label",
    "collector=CMS, choose G1"
  })
  void refusesABadValue(String value, String explanation) {
    Result result = render("--set=" + value);

    assertThat(result.output()).contains(explanation);
    assertThat(result.code()).isNotZero();
  }

  @Test
  void isADependencyTwiceAndCanBeLeftOut(@TempDir Path parent) throws IOException {
    Files.createSymbolicLink(
        Files.createDirectory(parent.resolve("charts")).resolve("multipaxos"),
        Programs.CHART.toAbsolutePath());
    StringBuilder chart =
        new StringBuilder("apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n");
    StringBuilder values = new StringBuilder();
    for (String alias : List.of("locks", "store", "spare")) {
      chart.append(
          "- {name: multipaxos, version: '*', alias: #, condition: #.enabled}\n"
              .replace("#", alias));
      values.append(
          "#: {fullnameOverride: #, tlsSecret: a, passwordsSecret: b, admissionPolicy: true}\n"
              .replace("#", alias));
    }
    Files.writeString(parent.resolve("Chart.yaml"), chart);
    Files.writeString(parent.resolve("values.yaml"), values);

    String manifest =
        new Programs(site).run("helm template umbrella --set=spare.enabled=false", parent).orFail();

    assertThat(manifest.substring(manifest.indexOf("---")))
        .contains("serviceName: \"locks\"", "serviceName: \"store\"")
        .doesNotContain("umbrella", "spare");
  }

  @Test
  void refusesToBeDisabledWithoutACondition() {
    render("--set=enabled=false").assertRefused("condition: multipaxos.enabled");
  }
}

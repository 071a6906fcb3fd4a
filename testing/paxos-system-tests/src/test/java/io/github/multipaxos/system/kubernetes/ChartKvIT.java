package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Operates the key-value server with the chart and the manifest. */
@EnabledIfSystemProperty(named = Programs.DIRECTORY, matches = ".+")
class ChartKvIT extends Procedures {

  private static final Path MANIFEST = Programs.OPERATIONS.resolve("kubernetes.yml");

  ChartKvIT() {
    super(Duration.ofSeconds(30)); // The chart allows for this time by default.
  }

  @Test
  void isInstalledUpgradedAndDrainedAndReplacesAClaim() throws Exception {
    release.addMachines(4);
    String notes = release.install("--set=nameCacheSeconds=0").orFail();
    assertThat(notes + release.run("helm get manifest kv").orFail())
        .doesNotContain("kind: Secret", release.secret("kv-passwords", "clients"));
    release.found(notes);

    try (Load load = new Load(release, new KvClient(release))) {
      load.check(3);
      upgrade(load, "image=kv-server:next");
      drain(load);
      replaceClaim(load, 0);
    }
  }

  @Test
  void keepsItsKeysThroughAnUpgradeFromAnEarlierChart() throws Exception {
    release.addMachines(3);
    release.installFrom("6a99f207", "nameCacheSeconds=0").orFail();
    release.permitFounding("touch /data/kv/new-cluster");

    try (Load load = new Load(release, new KvClient(release))) {
      load.check(3);
      upgrade(load, "replicas=3");
    }
  }

  @Test
  void keepsItsKeysWhileItChanges() throws Exception {
    install();

    change(new KvClient(release), "image=kv-server:next");
  }

  @Test
  void keepsItsKeysWhileVolumesAreLost() throws Exception {
    install();

    loseVolumes(new KvClient(release), "/data/kv", "--set=program=kv-server");
  }

  @Test
  void returnsToTheKeysOfABackup() throws Exception {
    String values = "--set=nameCacheSeconds=0,env.PAXOS_STATUS_CHANGES=true";
    install(values);
    KvClient client = new KvClient(release);
    try (Load load = new Load(release, client)) {
      load.check(3);
    }
    follow("Back up on Kubernetes", "/data/kv", "kv", values);
    Waits.until("a later write", () -> client.call(release.pod(1), "SET later 1").equals("+OK"));

    follow("Restore a fleet", "/data/kv", "kv-second", values + ",bootstrap=false");

    try (Load load = new Load(release, client)) {
      load.check(3);
    }
    Waits.until("no later key", () -> client.call(release.pod(1), "EXISTS later").equals(":0"));
  }

  @Test
  void adoptsTheDataOfTheEarlierManifest() throws Exception {
    release.addMachines(3);
    createSecretsWithUris();
    Path earlier = Path.of("src/test/resources/kubernetes/without-fleet.yml");
    String founding = Files.readString(earlier).replace("\"false\"", "\"true\"");
    release.run("kubectl apply -f", release.write("founding.yml", founding)).orFail();
    release.permitFounding("touch /data/kv/new-cluster");

    try (Load load = new Load(release, new KvClient(release))) {
      load.check(3);
      release.run("kubectl apply --validate=strict -f", MANIFEST).orFail();
      load.check(3);
      release.run("kubectl rollout status statefulset/kv").orFail();
      List<Pod> pods = pods(3);

      Path values = Programs.CHART.resolve("examples/manifest.yaml");
      release.install("--values", values, "--take-ownership", "--server-side=false").orFail();
      load.check(3);
      assertThat(pods(3)).isEqualTo(pods);
      replaceClaim(load, 2);
      release.addMachines(2);
      scale(load, 5);
    }
  }

  /** Creates the secrets that the earlier manifest has asked for. */
  private void createSecretsWithUris() throws Exception {
    X509Bundle authority =
        new CertificateBuilder().subject("CN=ca").setIsCertificateAuthority(true).buildSelfSigned();
    CertificateBuilder builder = new CertificateBuilder().subject("CN=kv");
    for (int id = 1; id <= 5; id++) {
      builder.addSanUriName("paxos://default/" + id);
    }
    X509Bundle issued = builder.buildIssuedBy(authority);
    release
        .run(
            "kubectl create secret generic kv-tls",
            "--from-file=" + release.write("tls.crt", issued.getCertificatePEM()),
            "--from-file=" + release.write("tls.key", issued.getPrivateKeyPEM()),
            "--from-file=" + release.write("ca.crt", authority.getCertificatePEM()))
        .orFail();
    release
        .run(
            "kubectl create secret generic kv-passwords",
            "--from-literal=clients=for-the-clients",
            "--from-literal=status=for-the-operators")
        .orFail();
  }
}

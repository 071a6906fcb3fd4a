package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.kubernetes.Programs.Result;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Checks what the chart and the control plane permit. The pods have no processes. */
@EnabledIfSystemProperty(named = Programs.DIRECTORY, matches = ".+")
class ChartRefusalsIT extends OnControlPlane {

  private static final String HOLLOW = "--set=image=" + Images.HOLLOW + ":1";

  @Test
  void noMachineGetsTwoPods() {
    release.addMachines(2);
    release.install(HOLLOW).orFail();

    Waits.until(
        "a pod without a machine", () -> release.pods().toString().contains("anti-affinity"));
    Waits.until("two pods with one", () -> machines().size() == 2);
    assertThat(machines()).doesNotHaveDuplicates();

    release.addMachines(1);
    release.awaitPods(3);
    assertThat(machines()).doesNotHaveDuplicates();
  }

  @Test
  void aThirdZoneCanBeRequired() {
    List.of("a", "a", "b", "b").forEach(release.kubelet()::addMachine);
    release.install(HOLLOW, "--set=spread.zones=required").orFail();

    Waits.until(
        "a pod without a zone", () -> release.pods().toString().contains("topology spread"));

    release.kubelet().addMachine("c");
    release.awaitPods(3);
    assertThat(machines()).contains("machine-4");
  }

  private List<String> machines() {
    return release.pods().stream()
        .map(it -> text(it, "/spec/nodeName"))
        .filter(it -> !it.isEmpty())
        .toList();
  }

  @Test
  void anUnreadyPodStopsDrainsAndUpgradesButNoRollback() {
    release.addMachines(3);
    release.install(HOLLOW).orFail();
    release.awaitPods(3);
    String secrets = release.secret("kv-tls", "tls.key") + release.secret("kv-passwords", "status");
    release.upgrade("image=missing:1").orFail();
    Waits.until("a pod that cannot start", () -> release.kubelet().history().size() == 4);

    assertRefused(
        release.run("kubectl drain --timeout=3s " + release.pod(0).machine()), "disruption budget");
    release.run("kubectl uncordon " + release.pod(0).machine()).orFail();
    Result refusal = release.upgrade("image=missing:2");
    assertRefused(refusal, "Not ready: kv-2", "helm rollback kv");
    release
        .upgrade("image=missing:2," + refusal.output().replaceFirst("(?s).*(force=\\S+).*", "$1"))
        .orFail();
    assertRefused(release.upgrade("image=missing:3"), "Not ready: kv-2");

    release.run("helm rollback kv 1").orFail();
    release.awaitPods(3);
    release.uninstall();
    release.install(HOLLOW).orFail();
    assertThat(
            secrets.equals(
                release.secret("kv-tls", "tls.key") + release.secret("kv-passwords", "status")))
        .as("the secrets are kept")
        .isTrue();
  }

  @Test
  void anUpgradeThatCouldTakeTheQuorumIsRefused() {
    release.addMachines(7);
    release.install(HOLLOW, "--set=replicas=7").orFail();
    release.awaitPods(7);

    assertRefused(release.upgrade("replicas=5,image=hollow:2"), "lowers replicas from 7 to 5");
    assertRefused(
        release.run("helm upgrade kv --set=image=hollow:2", Programs.CHART), "--reuse-values");
    assertRefused(release.upgrade("replicas=3"), "more than half");
    assertRefused(release.upgrade("cluster=other"), "belongs to cluster=kv." + release.namespace());
    assertRefused(release.upgrade("tlsSecret=other"), "The secret other does not exist");

    release.upgrade("replicas=5").orFail();
    release.awaitPods(5);
    assertThat(release.kubelet().history()).hasSize(7);
  }

  @Test
  void theManifestRefusesAChangeThatCouldTakeTheQuorum() {
    release.addMachines(7);
    release.run("kubectl create secret generic kv-tls --from-literal=tls.key=none").orFail();
    apply(7, "hollow:1").orFail();
    release.awaitPods(7);
    Waits.until(
        "the policy",
        () -> apply(3, "hollow:1", "--dry-run=server").output().contains("keep a size"));

    assertRefused(apply(3, "hollow:1"), "so few replicas", "keep a size of at least three");
    assertThat(release.run("kubectl get configmap kv-size -o jsonpath={.data.size}").orFail())
        .isEqualTo("7");
    assertRefused(apply(5, "hollow:2"), "lowers replicas while the pods change", "set it back");
    apply(5, "hollow:1").orFail();
    release.awaitPods(5);
    apply(5, "missing:1").orFail();
    Waits.until("a pod that cannot start", () -> release.kubelet().history().size() == 8);

    assertRefused(apply(3, "missing:1"), "a pod is not ready");
    assertRefused(release.run("kubectl rollout restart statefulset/kv"), "a pod is not ready");
    String advice = apply(5, "missing:2").output();
    release
        .run(advice.replaceFirst("(?s).*run: kubectl -n \\S+(.*?force=\\d+).*", "kubectl$1"))
        .orFail();
    apply(5, "missing:2").orFail();
    assertRefused(apply(5, "missing:3"), "a pod is not ready");
    apply(7, "missing:2").orFail();
  }

  private Result apply(int size, String image, Object... options) {
    try {
      String manifest =
          Files.readString(Programs.OPERATIONS.resolve("kubernetes.yml"))
              .replace("size: \"3\"", "size: \"" + size + "\"")
              .replace("replicas: 3", "replicas: " + size)
              .replace("kv-server:0.1.0", image);
      Stream<Object> file = Stream.of("-f", release.write("manifest.yml", manifest));
      return release.run("kubectl apply", Stream.concat(file, Stream.of(options)).toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertRefused(Result result, String... words) {
    assertThat(result.output()).contains(words);
    assertThat(result.code()).isNotZero();
  }
}

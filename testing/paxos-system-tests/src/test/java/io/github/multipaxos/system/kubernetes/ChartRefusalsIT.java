package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.kubernetes.Programs.Result;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.json.JSONArray;
import org.json.JSONObject;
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

  private void install(int replicas, String... values) {
    release.addMachines(replicas + 2);
    release
        .install(HOLLOW, "--set=replicas=" + replicas, "--set=" + String.join(",", values))
        .orFail();
    release.awaitPods(replicas);
  }

  @Test
  void anUnreadyPodStopsDrainsAndChangesOfThePods() {
    install(3);
    release.kubelet().letBeReady(it -> !it.name().equals("kv-1"));
    release.awaitUnready(3, "kv-1");

    release
        .run("kubectl drain --timeout=3s " + release.pod(0).machine())
        .assertRefused("disruption budget");
    release.run("kubectl uncordon " + release.pod(0).machine()).orFail();
    Result refusal = release.upgrade("image=missing:2");
    refusal.assertRefused("Not ready: kv-1", "would stop a ready pod");

    release.upgrade("image=hollow:2," + refusal.force()).orFail();
    Waits.until("a new pod", () -> release.kubelet().history().size() >= 5);
    release.awaitUnready(3, "kv-1");
    release.upgrade("image=hollow:3").assertRefused("Not ready: kv-1");
  }

  @Test
  void anUpgradeThatCouldTakeTheQuorumIsRefused() {
    install(7);

    release.upgrade("replicas=5,image=hollow:2").assertRefused("lowers replicas from 7 to 5");
    release
        .run("helm upgrade kv --set=image=hollow:2", Programs.CHART)
        .assertRefused("--reuse-values");
    release.upgrade("replicas=3").assertRefused("more than half");
    release.upgrade("cluster=other").assertRefused("belongs to cluster=kv." + release.namespace());
    release.upgrade("tlsSecret=other").assertRefused("The secret other does not exist");

    release.upgrade("replicas=5").orFail();
    release.awaitPods(5);
    assertThat(release.kubelet().history()).hasSize(7);
  }

  @Test
  void stoppedPodsCountAsVotersForThreeMinutes() {
    install(6);
    release
        .run("kubectl patch pod kv-5 -p", "{\"metadata\":{\"finalizers\":[\"a.b/c\"]}}")
        .orFail();
    release.upgrade("replicas=4").orFail();

    release.upgrade("replicas=3").assertRefused("may still count as voters", "Wait another 1");
    release.upgrade("replicas=4").orFail();
    release.upgrade("image=hollow:2").assertRefused("may still count as voters");
    pretendToHaveLoweredBefore(150);
    release.upgrade("replicas=3").assertRefused("may still count as voters");
    pretendToHaveLoweredBefore(180);
    release.upgrade("replicas=3").assertRefused("above the size (kv-5");

    release.run("kubectl patch pod kv-5 -p", "{\"metadata\":{\"finalizers\":null}}").orFail();
    release.awaitPods(4);
    release.upgrade("replicas=3", "--force-conflicts").orFail();
    release.awaitPods(3);
  }

  private void pretendToHaveLoweredBefore(int seconds) {
    String annotation = "multipaxos.github.io/lowered-at=" + before(seconds);
    release.run("kubectl annotate --overwrite configmap/kv-size " + annotation).orFail();
  }

  private static Instant before(int seconds) {
    return Instant.now().minusSeconds(seconds).truncatedTo(ChronoUnit.SECONDS);
  }

  @Test
  void theSizeChangesOnlyIfTheReplicasCanFollow() {
    install(5, "storage.size=1.5Gi");

    release
        .upgrade("replicas=3,storage.size=40Gi")
        .assertRefused("storage.size=1536Mi", "Grow the volumes");
    release.upgrade("replicas=3,storage.className=fast").assertRefused("Grow the volumes");
    release
        .upgrade("replicas=7,resources.requests.memory=9Gi")
        .assertRefused("raises replicas from 5 to 7");
    release.run("kubectl scale statefulset/kv --replicas=4").orFail();
    release.run("kubectl scale statefulset/kv --replicas=5").orFail();
    release.awaitPods(5);
    Result refusal = release.upgrade("replicas=7");
    refusal.assertRefused("was changed by kubectl", "--force-conflicts");
    assertThat(release.get("configmap/kv-size", ".data.size")).isEqualTo("5");

    release.upgrade("replicas=7," + refusal.force(), "--force-conflicts").orFail();
    release.awaitPods(7);
    release.upgrade("replicas=5").orFail();
  }

  @Test
  void podsWithoutTheirSetAreGuardedToo() {
    install(5);
    release.run("kubectl delete statefulset kv --cascade=orphan").orFail();

    release.upgrade("replicas=3,image=hollow:2").assertRefused("lowers replicas from 5 to 3");
    release.upgrade("cluster=other").assertRefused("belongs to cluster=kv." + release.namespace());
    release.kubelet().letBeReady(it -> !it.name().equals("kv-0"));
    Waits.until("an unready pod", () -> !Kubelet.isReady(release.pods().get(0)));
    release.upgrade("image=hollow:2").assertRefused("Not ready: kv-0");
    release.run("helm uninstall kv").orFail();
    release.install(HOLLOW).assertRefused("Not ready: kv-0", "a lower size");

    release.install(HOLLOW, "--set=replicas=5").orFail();
    release.kubelet().letBeReady(it -> true);
    release.awaitPods(5);
    assertThat(release.kubelet().history()).hasSize(5);
  }

  @Test
  void theManifestRefusesAChangeThatCouldTakeTheQuorum() {
    release.addMachines(7);
    release.run("kubectl create secret generic kv-tls --from-literal=tls.key=none").orFail();
    release.apply(7, "hollow:1").orFail();
    release.awaitPods(7);
    Waits.until(
        "the policy",
        () -> release.apply(3, "hollow:1", "--dry-run=server").output().contains("keep a size"));

    release.apply(3, "hollow:1").assertRefused("so few replicas", "keep a size of at least three");
    assertThat(release.get("configmap/kv-size", ".data.size")).isEqualTo("7");
    release
        .apply(5, "hollow:2")
        .assertRefused("lowers replicas while the pods change", "set it back");
    release.apply(5, "hollow:1").orFail();
    release.awaitPods(5);
    release.apply(3, "hollow:1").assertRefused("less than three minutes ago");
    pretendToHaveAppliedBefore(60);
    release.apply(3, "hollow:1").assertRefused("less than three minutes ago");
    pretendToHaveAppliedBefore(180);
    release.apply(3, "hollow:1", "--dry-run=server").orFail();
    release.apply(5, "missing:1").orFail();
    Waits.until("a pod that cannot start", () -> release.kubelet().history().size() == 8);

    release.apply(3, "missing:1").assertRefused("a pod is not ready");
    release.run("kubectl rollout restart statefulset/kv").assertRefused("a pod is not ready");
    String advice = release.apply(5, "missing:2").output();
    release
        .run(advice.replaceFirst("(?s).*run: kubectl -n \\S+(.*?force=\\d+).*", "kubectl$1"))
        .orFail();
    release.apply(5, "missing:2").orFail();
    release.apply(5, "missing:3").assertRefused("a pod is not ready");
    release.apply(7, "missing:2").orFail();
  }

  @Test
  void theManifestAcceptsALowerSizeThreeMinutesAfterKubectlScale() {
    release.addMachines(5);
    release.run("kubectl create secret generic kv-tls --from-literal=tls.key=none").orFail();
    release.apply(5, "hollow:1").orFail();
    release.awaitPods(5);
    Waits.until(
        "the policy",
        () -> release.apply(2, "hollow:1", "--dry-run=server").output().contains("so few"));
    pretendToHaveAppliedBefore(180);
    release.run("kubectl scale statefulset/kv --replicas=4").orFail();
    release.awaitPods(4);

    release.apply(3, "hollow:1").assertRefused("less than three minutes ago");
    pretendToHaveAppliedBefore(180);
    release.apply(3, "hollow:1").orFail();
  }

  private void pretendToHaveAppliedBefore(int seconds) {
    String set = release.run("kubectl get statefulset/kv -o json --show-managed-fields").orFail();
    JSONArray managers = (JSONArray) new JSONObject(set).query("/metadata/managedFields");
    for (Object manager : managers) {
      if (manager instanceof JSONObject it && it.has("time")) {
        it.put("time", before(seconds).toString());
        // Kubernetes ignores a patch that changes only these times. The policy reads no names.
        if (it.optString("subresource").equals("status")) {
          it.put("manager", it.getString("manager") + "-earlier");
        }
      }
    }
    String patch = "{\"metadata\": {\"managedFields\": " + managers + "}}";
    assertThat(release.run("kubectl patch statefulset/kv --type=merge -p", patch).orFail())
        .doesNotContain("no change");
  }
}

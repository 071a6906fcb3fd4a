package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.kubernetes.Programs.Result;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Follows the advice of the chart and of deploying.md when pods are broken. They have no processes.
 */
@EnabledIfSystemProperty(named = Programs.DIRECTORY, matches = ".+")
class ChartRepairsIT extends OnControlPlane {

  private static final String EXPANDABLE =
      """
      {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "elastic"},
       "provisioner": "kubernetes.io/no-provisioner", "allowVolumeExpansion": true}
      """;

  private void install(int replicas) {
    release.addMachines(replicas);
    release.install("--set=image=hollow:1,replicas=" + replicas).orFail();
    release.awaitPods(replicas);
  }

  /** As with real servers, no pod is ready until so many have the right image. */
  private void requireAQuorumOf(int quorum, String image) {
    Kubelet kubelet = release.kubelet();
    kubelet.letBeReady(
        pod ->
            pod.image().equals(image)
                && kubelet.history().stream().filter(it -> it.image().equals(image)).count()
                    >= quorum);
  }

  /** If kubectl waits, it can miss the deletion, and then waits for the new pod of that name. */
  private void runTheCommandOf(String notes) {
    assertThat(notes)
        .contains("kubectl -n " + release.namespace() + " delete pod -l '", "' --wait=false");
    String selector = notes.replaceFirst("(?s).* delete pod -l '(.*?)'.*", "$1");
    release.run("kubectl delete pod --wait=false -l", selector).orFail();
  }

  @Test
  void aChangeReachesAllPodsWhenNoMajorityIsReady() {
    install(5);
    requireAQuorumOf(3, "hollow:2");
    release.awaitUnready(5, "kv-0", "kv-1", "kv-2", "kv-3", "kv-4");

    release.upgrade("replicas=3").assertRefused("may still vote", "force=");
    release.upgrade("image=hollow:2,cluster=other").assertRefused("The data belongs", "force=");
    release.upgrade("address=kv-{}.kv:7001").assertRefused("The data belongs", "force=");
    release.upgrade("image=hollow:2").orFail();
    // An operator who has lost the notes gets them again.
    String notes = release.upgrade("image=hollow:2").orFail();
    runTheCommandOf(notes);
    release.awaitPods(5);

    runTheCommandOf(notes);
    release.awaitPods(5);
    assertThat(release.kubelet().history()).hasSize(10);
    assertThat(release.upgrade("image=hollow:3").orFail()).doesNotContain("delete pod");
  }

  @Test
  void aRolloutThatFailsAtItsFirstPodIsCorrectedWithoutStoppingAnother() {
    install(3);
    release.upgrade("image=missing:1").orFail();
    Waits.until("a pod that cannot start", () -> release.kubelet().history().size() == 4);
    release.awaitUnready(3, "kv-2");

    runTheCommandOf(release.upgrade("image=hollow:1").orFail());

    release.awaitPods(3);
    assertThat(release.kubelet().history()).hasSize(5);
  }

  @Test
  void aRolloutThatFailsHalfwayIsUndoneWithoutStoppingANeededPod() {
    install(3);
    failAtTheSecondPod();
    release.upgrade("image=hollow:2").orFail();
    List<Pod> needed = awaitTheFailure();

    Result refusal = release.upgrade("image=hollow:1");
    refusal.assertRefused("Not ready: kv-1", "so could a rollback", "paused=true");
    assertThat(refusal.output()).doesNotContain("helm rollback");
    String notes = release.upgrade("image=hollow:1,paused=true").orFail();
    release.upgrade("paused=false").assertRefused("Not ready: kv-1");
    runTheCommandOf(notes);
    Waits.until("a mended pod", () -> release.kubelet().history().size() == 6);
    release.awaitUnready(3);
    runTheCommandOf(notes);
    assertThat(needed).allMatch(Pod::isReady);

    release.upgrade("paused=false").orFail();
    release.awaitPods(3);
    assertThat(release.pod(2).image()).isEqualTo("hollow:1");
    assertThat(release.kubelet().history()).hasSize(7);
  }

  private void failAtTheSecondPod() {
    release
        .kubelet()
        .letBeReady(it -> !(it.name().equals("kv-1") && it.image().equals("hollow:2")));
  }

  /** Returns the pods that are left for the quorum. */
  private List<Pod> awaitTheFailure() {
    Waits.until("the second pod", () -> release.kubelet().history().size() == 5);
    release.awaitUnready(3, "kv-1");
    return List.of(release.pod(0), release.pod(2));
  }

  @Test
  void podsThatFindNoMachineCostNoRunningPod() {
    install(3);
    release.upgrade("replicas=6").orFail();
    release.awaitUnready(6, "kv-3", "kv-4", "kv-5");

    // No majority of the pods is ready, but all voters are.
    assertThat(release.upgrade("podLabels.a=b", "--dry-run=server").orFail())
        .contains("pod-name in (kv-3,kv-4,kv-5)");
    release.upgrade("replicas=3").assertRefused("more than half");
  }

  @Test
  void aMinorityOfThePodsThatMayBeAQuorumIsNotStopped() {
    install(4);
    release
        .kubelet()
        .letBeReady(it -> it.name().matches("kv-[12]") || it.image().equals("hollow:2"));
    release.awaitUnready(4, "kv-0", "kv-3");

    String notes = release.upgrade("image=hollow:2").orFail();

    assertThat(release.get("statefulset/kv", ".spec.updateStrategy.type")).isEqualTo("OnDelete");
    assertThat(notes).contains("may have a quorum", "pod-name in (kv-0,kv-3)", "paused=false");
    runTheCommandOf(notes);
    release.awaitUnready(4);
    assertThat(release.kubelet().history()).hasSize(6);

    release.upgrade("paused=false").orFail();
    release.awaitPods(4);
    assertThat(release.pod(1).image()).isEqualTo("hollow:2");
  }

  @Test
  void aGrowthThatFindsNoMachinesIsUndone() {
    install(3);
    release.upgrade("replicas=5").orFail();
    release.awaitUnready(5, "kv-3", "kv-4");

    release.upgrade("replicas=3").orFail();

    release.awaitPods(3);
    assertThat(release.kubelet().history()).hasSize(3);
  }

  @Test
  void theVolumesGrowWithoutARestart() throws IOException {
    release.run("kubectl apply -f", release.write("class.json", EXPANDABLE)).orFail();
    release.addMachines(3);
    release.install("--set=image=hollow:1,storage.className=elastic").orFail();
    release.awaitPods(3);

    for (int run = 0; run < 2; run++) {
      String patch = "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"40Gi\"}}}}";
      release.run("kubectl patch pvc data-kv-0 data-kv-1 data-kv-2 -p", patch).orFail();
      release.run("kubectl delete statefulset kv --cascade=orphan").orFail();
      release.upgrade("storage.size=40Gi").orFail();
      release.awaitPods(3);
    }

    assertThat(release.get("pvc", "..spec.resources.requests.storage")).isEqualTo("40Gi 40Gi 40Gi");
    assertThat(release.get("statefulset/kv", "..requests.storage")).isEqualTo("40Gi");
    assertThat(release.kubelet().history()).hasSize(3);
  }

  private void applyTheManifest() {
    release.addMachines(3);
    release.run("kubectl create secret generic kv-tls --from-literal=tls.key=none").orFail();
    release.apply(3, "hollow:1").orFail();
    release.awaitPods(3);
    Waits.until(
        "the policy",
        () -> release.apply(1, "hollow:1", "--dry-run=server").output().contains("keep a size"));
  }

  @Test
  void theManifestAcceptsAChangeWhenNoMajorityIsReady() {
    applyTheManifest();
    requireAQuorumOf(2, "hollow:2");
    release.awaitUnready(3, "kv-0", "kv-1", "kv-2");

    release
        .apply(Release.manifest(3, "hollow:2").replace("\"default\"", "\"other\""))
        .assertRefused("a pod is not ready");
    assertThat(release.apply(3, "hollow:2").orFail())
        .contains("kubectl -n " + release.namespace() + " delete pod -l app=kv --wait=false");
    release.run("kubectl delete pod -l app=kv --wait=false").orFail();

    release.awaitPods(3);
  }

  @Test
  void theManifestCanBePaused() {
    applyTheManifest();
    failAtTheSecondPod();
    release.apply(3, "hollow:2").orFail();
    List<Pod> needed = awaitTheFailure();

    release.apply(3, "hollow:1").assertRefused("pause the rollout");
    String paused =
        Release.manifest(3, "hollow:1")
            .replaceFirst(
                "type: RollingUpdate\\s+rollingUpdate:\\s+partition: 0",
                "{type: OnDelete, rollingUpdate: null}");
    release.apply(paused).orFail();
    release.apply(3, "hollow:1").assertRefused("a pod is not ready");
    release.run("kubectl delete pod kv-1 --wait=false").orFail();
    release.awaitUnready(3);
    assertThat(needed).allMatch(Pod::isReady);

    release.apply(3, "hollow:1").orFail();
    release.awaitPods(3);
    assertThat(release.pod(2).image()).isEqualTo("hollow:1");
  }
}

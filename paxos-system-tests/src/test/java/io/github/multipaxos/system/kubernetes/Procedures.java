package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** The procedures of deploying.md, with real servers under load. */
abstract class Procedures extends OnControlPlane {

  private static final Duration NAME_CACHE = Duration.ofSeconds(30);

  final void install(Object... options) {
    release.addMachines(5);
    release.install(options).orFail();
  }

  final void change(Load.Client client, String nextImage) {
    // The worst case: kv-0 stops last, and the others are ready before it has found them.
    release.kubelet().delayNames(viewer -> viewer.equals("kv-0") ? NAME_CACHE : Duration.ZERO);
    try (Load load = new Load(release, client)) {
      load.check(3);
      upgrade(load, nextImage);
      drain(load);
      assertThat(release.kubelet().earlyStops()).isEmpty();

      release.kubelet().delayNames(viewer -> NAME_CACHE);
      scale(load, 5);
      scale(load, 3);
      scale(load, 5);
    }
  }

  final void loseVolumes(Load.Client client, String data, String values) throws IOException {
    try (Load load = new Load(release, client)) {
      load.check(3);
      release.kubelet().delayNames(viewer -> NAME_CACHE);
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        replaceClaim(load, ordinal);
      }
    }
    // A recovery keeps only what the survivor has.
    Waits.until("a last command", () -> client.write(release.pod(2)));

    release.deleteClaims(0, 1);
    try (Load load = new Load(release, client)) {
      Waits.until("time to do wrong", () -> release.pod(0).age().toSeconds() > 60);
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        int asked = ordinal;
        String reason = ordinal < 2 ? "paxos recover" : "no quorum";
        Waits.until(reason, () -> text(release.status(asked), "/reasons").contains(reason));
        System.out.println(text(release.status(ordinal), "/reasons"));
        assertThat(release.pod(ordinal).isReady()).isFalse();
      }
      assertThat(load.acknowledged()).isZero();

      recoverFromTheLastPod(data, values);
      load.check(3);
    }
  }

  private void recoverFromTheLastPod(String data, String values) throws IOException {
    release.uninstall();
    release.install(values, "--set=idle=true").orFail();
    release.awaitPods(3);
    release.pod(2).exec("mv " + data + " /data/old").orFail();
    String options = " --all --host 3 --cluster kv-again --accept-data-loss --keep-unproved";
    System.out.println(
        release.pod(2).exec("paxos recover /data/old --to " + data + options).orFail());
    release.uninstall();
    release.run("kubectl delete pvc data-kv-0 data-kv-1").orFail();
    release.install(values, "--set=cluster=kv-again").orFail();
  }

  final void upgrade(Load load, String values) {
    List<Pod> before = pods(3);
    set(values);
    load.check(3);
    release.run("kubectl rollout status statefulset/kv").orFail();
    assertThat(pods(3)).doesNotContainAnyElementsOf(before);
  }

  /** Waits as the refusal says, because an election makes a pod unready for a moment. */
  private void set(String values) {
    Waits.until(
        "an upgrade",
        () -> {
          Programs.Result result = release.upgrade(values);
          return !result.output().contains("Not ready:") && result.orFail().contains("deployed");
        });
  }

  final void drain(Load load) {
    String machine = release.pod(1).machine();
    release.run("kubectl drain " + machine).orFail();
    load.check(3);
    assertThat(release.pod(1).machine()).isNotEqualTo(machine);
    release.run("kubectl uncordon " + machine).orFail();
  }

  final void scale(Load load, int replicas) {
    List<Pod> staying = pods(3);
    set("replicas=" + replicas);
    load.check(replicas);
    assertThat(pods(3)).isEqualTo(staying);
  }

  final void replaceClaim(Load load, int ordinal) {
    release.deleteClaims(ordinal);
    load.check(3);
    Waits.until("a new id", () -> release.status(ordinal).optInt("node") > 10_000);
  }

  final List<Pod> pods(int count) {
    return IntStream.range(0, count).mapToObj(release::pod).toList();
  }
}

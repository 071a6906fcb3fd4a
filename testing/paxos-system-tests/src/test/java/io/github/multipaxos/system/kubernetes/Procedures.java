package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The procedures of deploying.md, backup.md and recover.md, with real servers under load. */
abstract class Procedures extends OnControlPlane {

  private final Duration nameCache;

  /** Takes how long the name server lags. The values of the release must allow for that time. */
  Procedures(Duration nameCache) {
    this.nameCache = nameCache;
  }

  final void install(Object... options) {
    release.addMachines(5);
    release.found(release.install(options).orFail());
  }

  final void change(Load.Client client, String nextImage) {
    // The worst case: kv-0 stops last, and the others are ready before it has found them.
    release.kubelet().delayNames(viewer -> viewer.equals("kv-0") ? nameCache : Duration.ZERO);
    try (Load load = new Load(release, client)) {
      load.check(3);
      upgrade(load, nextImage);
      drain(load);
      assertThat(release.kubelet().earlyStops()).isEmpty();

      release.kubelet().delayNames(viewer -> nameCache);
      scale(load, 5);
      scale(load, 3);
      scale(load, 5);
    }
  }

  final void loseVolumes(Load.Client client, String data, String... values) throws IOException {
    try (Load load = new Load(release, client)) {
      load.check(3);
      release.kubelet().delayNames(viewer -> nameCache);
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

      follow("Recover a fleet", data, "kv-second", values);
      load.check(3);
    }

    // A second recovery must keep what was written since the first.
    Waits.until("a last command", () -> client.write(release.pod(2)));
    follow("Recover a fleet", data, "kv-third", values);
    try (Load load = new Load(release, client)) {
      load.check(3);
    }
  }

  /** Runs the commands of a section, for the release kv with its directory and a new name. */
  final void follow(String section, String data, String name, String... values) throws IOException {
    String recipe =
        (Files.readString(Programs.OPERATIONS.resolve("../docs/operate/backup.md"))
                + Files.readString(Programs.OPERATIONS.resolve("../docs/operate/recover.md")))
            .replaceFirst("(?s).*\n## " + section + "\n.*?```sh\n(.*?)```.*", "$1")
            .replace(" --values bank.yaml", "")
            .replace("bank", "kv")
            .replace("/data/paxos", data)
            .replace("kv-second", name);
    for (String line : recipe.lines().toList()) {
      if (line.equals("helm uninstall kv")) {
        release.uninstall();
      } else if (line.startsWith("helm install kv deploy/chart --set ")) {
        String added = "--set=" + line.replaceFirst(".* --set ", "");
        release.install(Stream.concat(Stream.of(values), Stream.of(added)).toArray()).orFail();
        release.awaitPods(3);
      } else if (line.startsWith("kubectl exec ")) {
        System.out.println(podIn(line).exec(line.replaceFirst(".*? -- ", "")).orFail());
      } else if (line.startsWith("kubectl cp ")) {
        // There is no kubelet to copy through. All pods share the parent of their own directories.
        String paths = line.substring("kubectl cp".length()).replace(" monday", " ../monday");
        podIn(line).exec("cp -r" + paths.replaceFirst("kv-\\d:", "")).orFail();
      } else {
        release.run(line).orFail();
      }
    }
  }

  private Pod podIn(String command) {
    return release.pod(Integer.parseInt(command.replaceFirst(".*? kv-(\\d).*", "$1")));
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

package io.github.multipaxos.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the chart keeps of earlier values and installations. The pods have no processes. */
@EnabledIfSystemProperty(named = Programs.DIRECTORY, matches = ".+")
class ChartCompatibilityIT extends OnControlPlane {

  /** Renders with a control plane, because the chart creates no secrets without one. */
  @ParameterizedTest
  @MethodSource("io.github.multipaxos.system.kubernetes.FrozenValues#files")
  void givesTheValuesTheirEffects(Path values) throws IOException {
    String output =
        release
            .run(
                "helm template kv --dry-run=server --namespace=shop",
                Programs.CHART,
                "--values",
                values)
            .orFail();

    Map<String, String> rendered = FrozenValues.seenIn("shop", FrozenValues.rendered(output));
    Map<String, String> effects = FrozenValues.effectsOf(values);
    assertThat(effects).isNotEmpty();
    Map<String, String> found = new TreeMap<>();
    effects.keySet().forEach(it -> found.put(it, rendered.getOrDefault(it, FrozenValues.ABSENT)));
    assertThat(found).as(FrozenValues.ADVICE).containsAllEntriesOf(effects);
  }

  /** With {@code --reuse-values}, the values that have been added since have no defaults. */
  @ParameterizedTest
  @ValueSource(strings = {"--reuse-values", "--reset-then-reuse-values", "--server-side=false"})
  void upgradesAnInstallationOfAnEarlierChart(String option) throws IOException {
    release.addMachines(5);
    release.installFrom("6a99f207", "image=hollow:1,replicas=5").orFail();
    release.awaitPods(5);
    List<Integer> secrets = hashesOfSecrets();

    release.run("helm upgrade kv", Programs.CHART, option).orFail();

    release.awaitPods(5);
    assertThat(release.kubelet().history()).hasSize(10);
    assertThat(hashesOfSecrets()).isEqualTo(secrets);
    assertThatClientsGetTheAuthorityAlone();
    release.upgrade("replicas=3").orFail();
    release.awaitPods(3);
  }

  @Test
  void keepsItsSecretsThroughARollbackAndANewInstallation() {
    release.addMachines(3);
    release.install("--set=image=hollow:1").orFail();
    release.awaitPods(3);
    assertThatClientsGetTheAuthorityAlone();
    List<Integer> secrets = hashesOfSecrets();

    release.upgrade("image=missing:1").orFail();
    release.run("helm rollback kv").orFail();
    release.awaitPods(3);
    release.uninstall();
    release.install("--set=image=hollow:1").orFail();

    assertThat(hashesOfSecrets()).isEqualTo(secrets);
    assertThatClientsGetTheAuthorityAlone();
  }

  /** Returns hashes, so that a failure prints no secret. */
  private List<Integer> hashesOfSecrets() {
    return List.of(
        release.secret("kv-tls", "tls.key").hashCode(),
        release.secret("kv-passwords", "status").hashCode());
  }

  private void assertThatClientsGetTheAuthorityAlone() {
    assertThat(release.get("configmap/kv-authority", ".data.*"))
        .isEqualTo(release.secret("kv-tls", "ca.crt"));
  }

  @Test
  void refusesANewNameAndGivesAForcedOneItsSecrets() {
    release.addMachines(3);
    release.install("--set=image=hollow:1").orFail();
    release.awaitPods(3);

    release
        .upgrade("fullnameOverride=other")
        .assertRefused("fullnameOverride=kv", "force=once-2-new");
    release.upgrade("fullnameOverride=other,force=once-2-new").orFail();

    assertThat(release.secret("other-tls", "ca.crt")).isNotEmpty();
    assertThat(release.secret("other-passwords", "status").isEmpty()).isFalse();
  }
}

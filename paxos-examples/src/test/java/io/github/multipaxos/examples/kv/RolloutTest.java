package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Puts the settings of the manifest into a model of how Kubernetes starts, updates and evicts the
 * pods of a stateful set. A pod is ready if it runs and a majority runs.
 */
class RolloutTest {

  private String manifest;
  private int pods;
  private boolean isParallel;

  @BeforeEach
  void readManifest() throws IOException {
    manifest = Files.readString(Path.of("../docs/operations/kubernetes.yml")).replaceAll("#.*", "");
    pods = Integer.parseInt(setting("replicas:", "1"));
    isParallel = setting("podManagementPolicy:", "OrderedReady").equals("Parallel");
  }

  private String setting(String prefix, String byDefault) {
    Matcher found = Pattern.compile(prefix + " (\\w+)").matcher(manifest);
    return found.find() ? found.group(1) : byDefault;
  }

  private boolean hasQuorum(BitSet running) {
    return running.cardinality() > pods / 2;
  }

  /**
   * The controller does not consult the budget. With parallel pods it waits only for those with a
   * higher number, unless a feature gate is on that a manifest cannot demand.
   */
  private boolean controllerMayDelete(int pod, BitSet running) {
    return !setting("updateStrategy:\\s+type:", "RollingUpdate").equals("OnDelete")
        && (isParallel ? running.nextClearBit(pod + 1) >= pods : running.cardinality() == pods);
  }

  private boolean mayEvict(BitSet running) {
    String budget = setting("PodDisruptionBudget(?s:(?!---).)*?maxUnavailable:", "" + pods);
    return pods - running.cardinality() < Integer.parseInt(budget);
  }

  @Test
  void neverTakesTheQuorumAway() {
    for (long state = 0; state < 1L << pods; state++) {
      BitSet running = BitSet.valueOf(new long[] {state});
      for (int pod = 0; pod < pods; pod++) {
        if (hasQuorum(running) && (controllerMayDelete(pod, running) || mayEvict(running))) {
          BitSet rest = (BitSet) running.clone();
          rest.clear(pod);
          assertThat(hasQuorum(rest)).as("pod %d of %s is stopped", pod, running).isTrue();
        }
      }
    }
  }

  @Test
  void startsAllPodsWhenNoneRuns() {
    BitSet running = new BitSet();
    for (int pod = 0; pod < pods; pod++) {
      running.set(pod, isParallel || pod == 0 || hasQuorum(running));
    }

    assertThat(running.cardinality()).isEqualTo(pods);
    assertThat(manifest).contains("publishNotReadyAddresses: true");
  }

  @Test
  void canBeCarriedOutAsThePageSays() throws IOException {
    BitSet all = new BitSet();
    all.set(0, pods);

    assertThat(mayEvict(all)).isTrue();
    assertThat(Files.readString(Path.of("../docs/operate/deploying.md")))
        .contains("/pods/$pod/eviction")
        .doesNotContain("kubectl rollout"); // it works only with rolling updates
  }
}

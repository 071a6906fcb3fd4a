package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.protocol.step.SafetyViolation;
import org.jspecify.annotations.Nullable;

/** The state of one run of a scenario: its cluster, once there is one, and its output. */
final class ScenarioRun {

  private final Transcript transcript = new Transcript();
  private @Nullable ScriptedCluster cluster;
  private boolean isViolated;

  Transcript transcript() {
    return transcript;
  }

  /** Starts a new cluster, which replaces any earlier one. */
  ScriptedCluster begin(ClusterSettings settings) {
    ScriptedCluster begun = new ScriptedCluster(settings, transcript);
    cluster = begun;
    isViolated = false;
    return begun;
  }

  ScriptedCluster cluster() {
    if (cluster == null) {
      throw new UsageException("there is no cluster yet; begin with `cluster nodes=1,2,3`");
    }
    if (isViolated) {
      throw new UsageException("agreement is violated; begin again with `cluster`");
    }
    return cluster;
  }

  /** Returns the cluster as it is, even after a violation; null before the first directive. */
  @Nullable ScriptedCluster latest() {
    return cluster;
  }

  /**
   * Prints a violation that was to be expected, because a rule is broken. The run cannot continue.
   *
   * @throws SafetyViolation if no rule is broken
   */
  void violated(SafetyViolation violation) {
    if (cluster == null || cluster.settings().broken() == BrokenRule.NONE) {
      throw violation;
    }
    transcript.answer("violated " + violation.getMessage());
    isViolated = true;
  }

  void check() {
    if (cluster != null && !isViolated) {
      cluster.check();
    }
  }
}

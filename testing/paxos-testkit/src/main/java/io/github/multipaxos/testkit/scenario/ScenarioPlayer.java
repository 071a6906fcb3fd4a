package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.List;

/**
 * Runs a scenario one directive at a time and shows the cluster in between. Programs that let a
 * person drive a cluster use it; tests use {@link Scenario}.
 */
public final class ScenarioPlayer {

  private final ScenarioRun run = new ScenarioRun();

  /** Creates a player without a cluster. The first directive must be {@code cluster}. */
  public ScenarioPlayer() {}

  /**
   * Carries out a directive and returns its output.
   *
   * @throws ScenarioException if the directive cannot be carried out; the message says why
   * @throws ScenarioFailure if the cluster violated a rule that holds in every scenario
   */
  public List<String> perform(String directive) {
    try {
      return Directive.perform(run, directive);
    } catch (UsageException e) {
      throw new ScenarioException(e.getMessage(), e);
    } catch (SafetyViolation e) {
      throw new ScenarioFailure("`" + directive + "` breaks agreement: " + e.getMessage(), e);
    }
  }

  ScriptedCluster cluster() {
    return run.cluster();
  }

  /** Returns the present state of the cluster; an empty one before the first directive. */
  public ClusterView view() {
    ScriptedCluster cluster = run.latest();
    return cluster == null ? ClusterView.NONE : new ClusterViewer(cluster).view();
  }

  /** Returns the members of the cluster; none before the first directive. */
  public MembersView members() {
    ScriptedCluster cluster = run.latest();
    return cluster == null ? MembersView.NONE : MembersView.of(cluster);
  }
}

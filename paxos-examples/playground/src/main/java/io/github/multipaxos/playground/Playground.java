package io.github.multipaxos.playground;

import io.github.multipaxos.testkit.scenario.FreeRun;
import io.github.multipaxos.testkit.scenario.Scenario;
import io.github.multipaxos.testkit.scenario.ScenarioException;
import io.github.multipaxos.testkit.scenario.ScenarioFailure;
import io.github.multipaxos.testkit.scenario.ScenarioPlayer;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSExport;

/** The functions that the page calls. There is one scripted cluster, and one that runs freely. */
public final class Playground {

  private static ScenarioPlayer player = new ScenarioPlayer();

  private static FreeRun free = new FreeRun();

  private Playground() {}

  /** Does nothing: the page calls the exported functions. */
  public static void main(String[] arguments) {}

  /** Forgets the cluster. */
  @JSExport
  public static void begin() {
    player = new ScenarioPlayer();
  }

  /**
   * Carries out a directive. Returns its output and the new state as JSON, or an object with the
   * one member {@code error} if the directive cannot be carried out.
   */
  @JSExport
  public static String perform(String directive) {
    try {
      List<String> output = player.perform(directive);
      return ViewJson.of(output, player.view(), player.members());
    } catch (ScenarioException | ScenarioFailure e) {
      return ViewJson.ofError(String.valueOf(e.getMessage()));
    }
  }

  /** Replaces the cluster that runs freely with a new one. */
  @JSExport
  public static void beginFree() {
    free = new FreeRun();
  }

  /** Lets ticks pass in the cluster that runs freely. Returns the output and its state as JSON. */
  @JSExport
  public static String advanceFree(int ticks) {
    List<String> output = new ArrayList<>();
    for (int i = 0; i < ticks; i++) {
      output.addAll(free.tick());
    }
    return ViewJson.of(output, free);
  }

  /** Carries out a directive in that cluster. Returns the output and its state as JSON. */
  @JSExport
  public static String performFree(String directive) {
    return ViewJson.of(free.perform(directive), free);
  }

  /** Runs a scenario file. Returns the text with the actual output. */
  @JSExport
  public static String play(String text) {
    return Scenario.parse("scenario", text).play();
  }

  /**
   * Runs a random schedule. Returns a hash of all messages, records and decisions, which must be
   * the same on every platform.
   */
  @JSExport
  public static String hash(int seed, int steps) {
    return new RandomSchedule(seed).run(steps);
  }
}

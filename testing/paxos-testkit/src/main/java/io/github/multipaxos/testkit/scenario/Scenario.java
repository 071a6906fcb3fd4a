package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.ArrayList;
import java.util.List;

/**
 * A test of a cluster, written as a text: directives, and the output that each of them must
 * produce.
 *
 * <p>{@link #check} runs the scenario and compares the output. {@link #play} runs it and returns
 * the text with the actual output, which a person must review before it becomes the expected one.
 */
public final class Scenario {

  private final String name;
  private final List<Part> parts;

  private Scenario(String name, List<Part> parts) {
    this.name = name;
    this.parts = parts;
  }

  /**
   * Parses a scenario.
   *
   * @param name the name in error messages, usually the path of the file
   * @param text the whole text
   * @throws ScenarioException if the text is not a scenario; the message names the line
   */
  public static Scenario parse(String name, String text) {
    return new Scenario(name, Part.parse(name, text));
  }

  /** Returns the name in error messages. */
  public String name() {
    return name;
  }

  /**
   * Runs the scenario and returns its text with the actual output in place of the expected output.
   *
   * @throws ScenarioException if a directive cannot be carried out
   * @throws ScenarioFailure if the cluster violated a rule that holds in every scenario
   */
  public String play() {
    ScenarioRun run = new ScenarioRun();
    StringBuilder text = new StringBuilder();
    for (Part part : parts) {
      Part played = part instanceof Part.Block block ? block.with(perform(run, block)) : part;
      played.lines().forEach(line -> text.append(line).append('\n'));
    }
    return text.toString();
  }

  /**
   * Runs the scenario up to the first block whose output differs from the expected output.
   *
   * @throws ScenarioException if a directive cannot be carried out
   * @throws ScenarioFailure if the output differs; the message names the line and shows a diff
   */
  public void check() {
    ScenarioRun run = new ScenarioRun();
    for (Part part : parts) {
      if (part instanceof Part.Block block) {
        List<String> actual = perform(run, block);
        if (!actual.equals(block.expectedSpacedLike(actual))) {
          throw new ScenarioFailure(difference(block, actual));
        }
      }
    }
  }

  private List<String> perform(ScenarioRun run, Part.Block block) {
    List<String> actual = new ArrayList<>();
    int line = block.line();
    for (String directive : block.directives()) {
      actual.addAll(perform(run, line++, directive));
    }
    return actual;
  }

  private List<String> perform(ScenarioRun run, int line, String directive) {
    try {
      return Directive.perform(run, directive);
    } catch (UsageException e) {
      throw new ScenarioException(name + ":" + line + ": " + e.getMessage(), e);
    } catch (SafetyViolation e) {
      throw new ScenarioFailure(
          name + ":" + line + ": `" + directive + "` breaks agreement: " + e.getMessage(), e);
    }
  }

  private String difference(Part.Block block, List<String> actual) {
    Diff diff = Diff.of(block.expectedSpacedLike(actual), actual);
    return name
        + ":"
        + (block.expectedLine() + diff.firstDifference())
        + ": `"
        + String.join("; ", block.directives())
        + "` did not produce the expected output (- expected, + actual)\n"
        + diff.text()
        + "If the actual output is correct, run again with -D"
        + ScenarioFiles.REWRITE
        + "=true and review the change.";
  }
}

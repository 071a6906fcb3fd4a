package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A command of the scenario language.
 *
 * @param usage the name of the directive and its arguments
 * @param action the implementation
 */
record Directive(String usage, DirectiveHandler action) {

  private static final SortedMap<String, Directive> BY_NAME = new TreeMap<>();

  static {
    ClusterDirectives.ALL.forEach(Directive::register);
    ElectionDirectives.ALL.forEach(Directive::register);
    ClientDirectives.ALL.forEach(Directive::register);
    MembershipDirectives.ALL.forEach(Directive::register);
    NetworkDirectives.ALL.forEach(Directive::register);
    NodeDirectives.ALL.forEach(Directive::register);
    TimeDirectives.ALL.forEach(Directive::register);
  }

  /** Carries out a directive. */
  @FunctionalInterface
  interface DirectiveHandler {
    /** Parses the words, fails if any are left over, and carries out the directive. */
    void run(ScenarioRun run, Words words);
  }

  private static void register(Directive directive) {
    BY_NAME.put(directive.name(), directive);
  }

  private String name() {
    return usage.split(" ")[0];
  }

  /** Carries out a line, checks agreement, and returns the output. */
  static List<String> perform(ScenarioRun run, String line) {
    Words words = new Words(line);
    String name = words.next("a directive");
    Directive directive = BY_NAME.get(name);
    if (directive == null) {
      throw new UsageException(
          "unknown directive `" + name + "`; there are " + String.join(", ", BY_NAME.keySet()));
    }
    try {
      directive.action.run(run, words);
      run.check();
    } catch (SafetyViolation e) {
      run.violated(e);
    } catch (UsageException e) {
      throw new UsageException(e.getMessage() + "; usage: " + directive.usage);
    }
    return run.transcript().take();
  }
}

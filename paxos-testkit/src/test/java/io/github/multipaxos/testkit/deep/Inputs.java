package io.github.multipaxos.testkit.deep;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The files whose change can affect one piece. docs/contribute/testing.md states the rules. */
final class Inputs {

  private static final Pattern BUILD =
      Pattern.compile(
          "pom\\.xml|\\.gitattributes|\\.mvn/.*\\.config"
              + "|\\.ci/(deep|notes\\.sh|steps\\.sh|programs\\.sh|upgrade-from)"
              + "|.*/testkit/deep/\\w+(?<!Test)\\.java");

  private static final String PATCHES = "paxos-testkit/src/test/mutants/";

  /** The runner of the mutants has the tests of these modules on its class path. */
  private static final Set<String> HUNTERS =
      Set.of("paxos-testkit", "paxos-coordination", "paxos-host", "paxos-operations");

  /** The tests of paxos-operations are compiled with fixtures of these two modules. */
  private static final Pattern LENT =
      Pattern.compile("paxos-(log|host)/src/test/.*(?<!Test)\\.java");

  private final Checkout checkout;
  private final Set<String> modules;
  private final Set<String> sources;
  private final boolean isControl;
  private final boolean isSpec;
  private final boolean readsOtherFiles;
  private final boolean borrowsFixtures;
  private final boolean readsEverything;

  Inputs(Checkout checkout, Piece piece) {
    this.checkout = checkout;
    // Only the runner of the mutants works in the root of the checkout.
    boolean isMutant = piece.module().isEmpty();
    modules = isMutant ? HUNTERS : Set.of(piece.module());
    List<String> own = new ArrayList<>(checkout.testSources(piece.simpleName(), modules));
    if (isMutant) {
      own.add(PATCHES + piece.item() + ".patch");
    }
    sources = checkout.usedBy(own, modules);
    isControl = isMutant && piece.item().startsWith("none, ");
    isSpec = piece.className().contains(".testkit.spec.");
    readsOtherFiles = !isMutant && !isSpec && sources.stream().anyMatch(checkout::leavesModule);
    borrowsFixtures = piece.module().equals("paxos-operations");
    // A class has no known sources if its module takes it from another directory.
    readsEverything = sources.isEmpty() || piece.className().contains(".architecture.");
  }

  boolean include(String file) {
    if (readsEverything || sources.contains(file) || BUILD.matcher(file).matches()) {
      return true;
    }
    String module = checkout.moduleOf(file);
    boolean isOwn = modules.contains(module);
    if (isOwn && Checkout.isTestSource(file)) {
      // A run without a mutant has the tests that any of the patches names.
      return isControl || !checkout.hasKnownUsers(file);
    }
    if (readsOtherFiles || (borrowsFixtures && LENT.matcher(file).matches())) {
      return true;
    }
    if (file.startsWith(PATCHES)) {
      return isControl;
    }
    if (module.isEmpty()) {
      return isSpec && file.startsWith("docs/spec/");
    }
    boolean isBelow = modules.stream().anyMatch(it -> checkout.neededBy(it).contains(module));
    return isOwn || (isBelow && !Checkout.isTestSource(file));
  }
}

package io.github.multipaxos.testkit.simulation.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Puts each bug into a copy of the product and lets the simulator look for it. Prints a table as it
 * goes, and ends with status 1 if one that must be caught was not.
 *
 * <p>Settings are system properties: {@code root}, the checkout; {@code mutants}, the numbers of
 * those to run, with commas between, or {@code required} for those that must be caught (all);
 * {@code seeds}, how many each may take (2000); {@code seconds}, how long (60), unless it must be
 * caught; {@code first}, the first seed (1); {@code compileOthers}, whether the mutants that do not
 * run must still compile (false). The class path needs the tests of paxos-coordination,
 * paxos-replica, paxos-host and paxos-operations.
 */
final class Mutants {

  private static final String ROW = "%-48s %-8s %6s %7s  %-5s %-5s %s%n";

  /** Most hunts end within this many seeds, before the optimising compiler would pay for itself. */
  private static final int FEW_SEEDS = 40;

  /** This much error output is enough for a stack trace with its causes. */
  private static final int ERROR_CHARACTERS = 4000;

  private final Path root;
  private final long first = Long.parseLong(setting("first", "1"));
  private final int seeds = Integer.parseInt(setting("seeds", "2000"));
  private final int seconds = Integer.parseInt(setting("seconds", "60"));

  /** A property that a build passes on may be there and empty. */
  private static String setting(String name, String otherwise) {
    String value = System.getProperty(name, "");
    return value.isEmpty() ? otherwise : value;
  }

  private Mutants(Path root) {
    this.root = root;
  }

  /** What a hunt came to. */
  private record Catch(boolean isCaught, int seeds, double seconds, String sentence) {
    static final Catch NOTHING = new Catch(false, 0, 0, "");

    String invariant() {
      return sentence.isEmpty() ? "" : sentence.substring(0, Math.max(0, sentence.indexOf(':')));
    }
  }

  /** Runs as the system properties say. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    Path root = Path.of(System.getProperty("root", ".")).toAbsolutePath().normalize();
    Set<String> wanted = Set.copyOf(List.of(System.getProperty("mutants", "").split(",")));
    List<Mutant> mutants = new ArrayList<>();
    List<Mutant> others = new ArrayList<>();
    for (Mutant mutant : Mutant.in(root.resolve("testing/paxos-testkit/src/test/mutants"))) {
      String number = mutant.name().split("-")[0];
      boolean isRequired = wanted.contains("required") && mutant.mustBeCaught();
      if (wanted.equals(Set.of("")) || wanted.contains(number) || isRequired) {
        mutants.add(mutant);
      } else if (Boolean.getBoolean("compileOthers")) {
        others.add(mutant);
      }
    }
    if (mutants.isEmpty()) {
      System.err.println("no mutant is called any of " + wanted + "; see src/test/mutants");
      System.exit(64);
    }
    System.exit(new Mutants(root).run(mutants, others) ? 0 : 1);
  }

  private boolean run(List<Mutant> mutants, List<Mutant> onlyCompiled)
      throws InterruptedException, ExecutionException {
    System.out.printf(ROW, "mutant", "", "seeds", "seconds", "by", "as", "what was found");
    ExecutorService hunters =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try {
      List<Future<Boolean>> hunts = new ArrayList<>();
      Map<String, Mutant> kinds = new TreeMap<>();
      mutants.forEach(it -> kinds.putIfAbsent(it.kindOfRun(), it));
      for (Mutant example : kinds.values()) {
        String name = "none, " + example.kindOfRun();
        hunts.add(hunters.submit(() -> showControl(name, example, mutants)));
      }
      for (Mutant mutant : mutants) {
        hunts.add(hunters.submit(() -> show(mutant)));
      }
      for (Mutant mutant : onlyCompiled) {
        hunts.add(hunters.submit(() -> compiles(mutant)));
      }
      boolean isGood = true;
      for (Future<Boolean> hunt : hunts) {
        isGood &= hunt.get();
      }
      System.out.println(isGood ? "all are caught that must be" : "NOT all is as it must be");
      return isGood;
    } finally {
      hunters.shutdownNow();
    }
  }

  private boolean compiles(Mutant mutant) throws InterruptedException {
    try (MutantBuild build = new MutantBuild(root)) {
      build.classesOf(mutant);
      row(mutant.name(), "compiles", Catch.NOTHING, "");
      return true;
    } catch (IOException e) {
      return showError(mutant.name(), e);
    }
  }

  /** In the product as it is, the runs that look for this mutant find nothing. */
  private boolean showControl(String name, Mutant example, List<Mutant> all)
      throws InterruptedException {
    List<String> tests =
        all.stream().filter(Mutant::namesTest).map(Mutant::expected).distinct().toList();
    String expected = example.namesTest() ? String.join(",", tests) : "-";
    try {
      Catch came = hunt(example, expected, seconds, System.getProperty("java.class.path"));
      row(name, came.isCaught ? "FOUND" : "good", came, "");
      return !came.isCaught;
    } catch (IOException e) {
      return showError(name, e);
    }
  }

  private boolean show(Mutant mutant) throws InterruptedException {
    try (MutantBuild build = new MutantBuild(root)) {
      String classPath =
          build.classesOf(mutant)
              + System.getProperty("path.separator")
              + System.getProperty("java.class.path");
      // Only the seeds limit these, so that the verdict does not depend on the machine's speed.
      int limit = mutant.mustBeCaught() ? Integer.MAX_VALUE : seconds;
      Catch came = hunt(mutant, mutant.expected(), limit, classPath);
      boolean isGood = came.isCaught || !mutant.mustBeCaught();
      row(
          mutant.name(),
          came.isCaught ? "caught" : isGood ? "missed" : "MISSED",
          came,
          mutant.expected());
      return isGood;
    } catch (IOException e) {
      return showError(mutant.name(), e);
    }
  }

  /** An error fails the run, but only after the other mutants had their turn. */
  private static boolean showError(String name, IOException error) {
    System.out.printf("%-48s ERROR    %s%n", name, error.getMessage());
    return false;
  }

  private static void row(String name, String verdict, Catch came, String expected) {
    System.out.printf(
        Locale.ROOT,
        ROW,
        name,
        verdict,
        came.seeds,
        Math.round(came.seconds),
        came.invariant(),
        expected,
        came.sentence.substring(0, Math.min(90, came.sentence.length())));
  }

  private Catch hunt(Mutant mutant, String expected, int limit, String classPath)
      throws IOException, InterruptedException {
    int most = mutant.namesTest() ? 1 : seeds;
    Catch came = Catch.NOTHING;
    do {
      boolean isFirst = came.seeds == 0;
      ProcessBuilder jvm =
          new ProcessBuilder(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              "-Xmx768m",
              "-XX:+UseSerialGC",
              "-XX:TieredStopAtLevel=" + (isFirst ? 1 : 4),
              "-classpath",
              classPath,
              Hunt.class.getName(),
              mutant.tier().name(),
              String.valueOf(first + came.seeds),
              String.valueOf(isFirst ? Math.min(most, FEW_SEEDS) : most - came.seeds),
              String.valueOf(limit - (int) came.seconds),
              expected,
              mutant.profile());
      came = add(came, verdictOf(jvm));
    } while (!came.isCaught && came.seeds < most && came.seconds < limit);
    return came;
  }

  /** Returns the last line of a hunt, or throws with its error output if that is no verdict. */
  private static String verdictOf(ProcessBuilder jvm) throws IOException, InterruptedException {
    Path errors = Files.createTempFile("hunt", ".log");
    try {
      String line = lastLineOf(jvm.redirectError(errors.toFile()).start());
      if (!line.startsWith("found ") && !line.startsWith("nothing ")) {
        String text = new String(Files.readAllBytes(errors), UTF_8);
        throw new IOException(
            "the hunt ended without a verdict. The end of its error output is:\n"
                + text.substring(Math.max(0, text.length() - ERROR_CHARACTERS)));
      }
      return line;
    } finally {
      Files.delete(errors);
    }
  }

  private static String lastLineOf(Process hunt) throws IOException, InterruptedException {
    try {
      String output = new String(hunt.getInputStream().readAllBytes(), UTF_8).strip();
      hunt.waitFor(1, TimeUnit.MINUTES);
      return output.substring(output.lastIndexOf('\n') + 1);
    } finally {
      hunt.destroyForcibly();
    }
  }

  private static Catch add(Catch before, String line) {
    String[] words = line.split(" ", 4);
    return new Catch(
        words[0].equals("found"),
        before.seeds + Integer.parseInt(words[1]),
        before.seconds + Double.parseDouble(words[2]),
        words.length > 3 ? words[3] : "");
  }
}

package io.github.multipaxos.examples.register;

import io.github.multipaxos.examples.local.ScratchDirectory;
import io.github.multipaxos.model.Member;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** Runs the classic examples of Paxos with a {@code WriteOnceRegister} on three nodes. */
public final class ClassicStories {

  private static final int FAILED = 1;
  private static final int BAD_OPTIONS = 2;

  private static final String HELP =
      """
      Runs the classic examples of Paxos with three real nodes in this process. The nodes use the
      loopback address and a temporary directory. A run takes about ten seconds, most of which is
      spent in elections.

      usage: java -Dlogback.configurationFile=logback-demo.xml \\
                 -cp paxos-examples/target/kv-server.jar \\
                 io.github.multipaxos.examples.register.ClassicStories [--help]

      Without the -D option the nodes also write their log to stderr.
      Exit codes: 0 all stories passed, 1 a story failed, 2 invalid options.
      """;

  private ClassicStories() {}

  /** Runs the stories and exits with the code that {@code --help} describes. */
  public static void main(String[] args) throws IOException, InterruptedException {
    System.exit(run(List.of(args), System.out, System.err));
  }

  /** Parses the options, runs the stories and returns the exit code. */
  static int run(List<String> options, PrintStream out, PrintStream err)
      throws IOException, InterruptedException {
    if (options.equals(List.of("--help"))) {
      out.print(HELP);
      return 0;
    }
    if (!options.isEmpty()) {
      err.println("classic-stories: unknown option: " + options.get(0) + "; see --help");
      return BAD_OPTIONS;
    }
    return play(
        List.of(
            new CompetingProposers(),
            new CrashAfterQuorum(),
            new CrashBeforeQuorum(),
            new AcceptorCatchUp(),
            new QuorumLoss()),
        out);
  }

  /** Runs the stories one after the other on one cluster and returns the exit code. */
  static int play(List<Story> stories, PrintStream out) throws IOException, InterruptedException {
    try (ScratchDirectory scratch = ScratchDirectory.create("paxos-stories-");
        StoryCluster cluster = StoryCluster.open(scratch.path())) {
      printCluster(cluster, new StoryPrinter(out));
      for (int i = 0; i < stories.size(); i++) {
        StoryPrinter printer = new StoryPrinter(out);
        printer.title((i + 1) + ". " + stories.get(i).title());
        stories.get(i).play(cluster, printer);
      }
      out.println();
      out.println("All " + stories.size() + " stories passed.");
      return 0;
    } catch (StoryFailedException e) {
      out.println();
      out.println("FAILED: " + e.getMessage());
      return FAILED;
    }
  }

  private static void printCluster(StoryCluster cluster, StoryPrinter printer)
      throws InterruptedException {
    printer.title(
        "Three nodes, and a register in which every key gets one value that never changes");
    for (Member member : cluster.members().all()) {
      printer.say("node %s listens on %s:%d", member.id(), member.host(), member.port());
    }
    printer.say("%s is the leader", cluster.leader());
  }
}

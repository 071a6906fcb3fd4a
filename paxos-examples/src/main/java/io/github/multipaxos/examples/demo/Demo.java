package io.github.multipaxos.examples.demo;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.examples.kv.KvNode;
import io.github.multipaxos.examples.kv.store.KvStateMachine.StateSummary;
import io.github.multipaxos.examples.local.ScratchDirectory;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** Shows that a cluster loses no acknowledged command when its leader is killed under load. */
public final class Demo {

  private static final int COMMANDS = 100_000;

  private final PrintStream out;
  private final boolean terminal;
  private final int commands;
  private final DemoCluster cluster;
  private final long startNanos = System.nanoTime();

  private Demo(PrintStream out, boolean terminal, int commands, DemoCluster cluster) {
    this.out = out;
    this.terminal = terminal;
    this.commands = commands;
    this.cluster = cluster;
  }

  /**
   * Runs the demonstration and exits with 1 if a check fails. With the system property {@code
   * demo.stay} the nodes run until the process is stopped.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    try {
      run(System.out, System.console() != null, COMMANDS, Boolean.getBoolean("demo.stay"));
    } catch (DemoFailedException e) {
      System.out.println();
      System.out.println("FAILED: " + e.getMessage());
      System.exit(1);
    }
  }

  /** Runs the demonstration with the given number of commands. */
  static void run(PrintStream out, boolean terminal, int commands, boolean stays)
      throws IOException, InterruptedException {
    try (ScratchDirectory scratch = ScratchDirectory.create("paxos-demo-");
        DemoCluster cluster = new DemoCluster(Loopback.members(3), scratch.path())) {
      out.println("Three nodes replicate one state machine. Data directory: " + scratch.path());
      new Demo(out, terminal, commands, cluster).runSteps();
      if (stays) {
        out.println();
        out.println("The nodes and their status pages stay up until you press Ctrl-C.");
        awaitSignal();
      }
    }
  }

  /** Waits for the end of the process, and delays it until the caller has cleaned up. */
  private static void awaitSignal() {
    Thread caller = Thread.currentThread();
    Thread hook =
        new Thread(
            () -> {
              caller.interrupt();
              try {
                caller.join(10_000);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      // a signal has arrived
    }
  }

  private void runSteps() throws IOException, InterruptedException {
    startNodes();
    awaitElection();
    NodeId killed = killLeaderUnderLoad();
    restart(killed);
    compareReplicas();
    printNextSteps();
  }

  private void startNodes() throws IOException {
    for (Member member : cluster.members().all()) {
      cluster.start(member.id());
      say(
          "   node %s listens on %s:%d, its status page is %s",
          member.id(), member.host(), member.port(), cluster.statusPage(member.id()));
    }
  }

  private void awaitElection() throws InterruptedException {
    heading("1. Leader election");
    NodeDetails leader = DemoTimeout.await("a leader", () -> cluster.leader().map(KvNode::status));
    say(
        "   node %s is the leader in ballot %s, elected %s after the start of the first node",
        leader.identity().node(), leader.ballot(), since(startNanos));
  }

  private NodeId killLeaderUnderLoad() throws IOException, InterruptedException {
    heading(String.format(Locale.ROOT, "2. %,d commands, synced to disk by a majority", commands));
    int half = commands / 2;
    Progress progress =
        terminal
            ? Progress.bar(commands, out)
            : Progress.of(commands, "commands acknowledged", out::println);
    DemoLoad load =
        new DemoLoad(number -> cluster.nodes().get(number % cluster.nodes().size()), progress);
    long beganNanos = System.nanoTime();
    load.propose(0, half - 1);

    NodeId leader = DemoTimeout.await("a leader", cluster::leader).status().identity().node();
    progress.say(
        String.format(
            Locale.ROOT,
            "   -- killing the leader, node %s, after %,d acknowledged commands",
            leader,
            load.acknowledged()));
    cluster.kill(leader);

    load.propose(half, commands - 1);
    load.finish();
    report(load, beganNanos);
    return leader;
  }

  private void report(DemoLoad load, long beganNanos) throws InterruptedException {
    double seconds = (System.nanoTime() - beganNanos) / 1e9;
    say(
        "   all %,d commands acknowledged in %.1f s (%,.0f per second, including the election)",
        load.acknowledged(), seconds, load.acknowledged() / seconds);
    say(
        "   longest time without an acknowledgement: %d ms, during the election",
        load.longestGap().toMillis());
    say("   %s", load.failureSummary());
    NodeDetails leader = DemoTimeout.await("a leader", () -> cluster.leader().map(KvNode::status));
    say("   node %s is the new leader, in ballot %s", leader.identity().node(), leader.ballot());
  }

  private void restart(NodeId killed) throws IOException, InterruptedException {
    heading("3. Restart of the killed node");
    long beganNanos = System.nanoTime();
    long target = DemoTimeout.await("a leader", cluster::leader).status().chosenSlot();
    KvNode restarted = cluster.start(killed);
    DemoTimeout.await(
        "node " + killed + " to catch up",
        () -> Optional.of(restarted.status().appliedSlot()).filter(slot -> slot >= target));
    say(
        "   node %s recovered from its log and caught up to slot %,d in %s",
        killed, target, since(beganNanos));
    ConsistencyCheck.readBack(restarted, commands);
    say(
        "   read all keys from node %s: none of %,d acknowledged commands is missing",
        killed, commands);
  }

  private void compareReplicas() throws InterruptedException {
    heading("4. Comparison of all replicas");
    List<StateSummary> summaries = ConsistencyCheck.compare(cluster.nodes());
    int id = 1;
    for (StateSummary summary : summaries) {
      say(
          "   node %d  slot %,d  keys %,d  digest %s",
          id++, summary.slot(), summary.keys(), summary.digest());
    }
    if (summaries.get(0).keys() != commands) {
      throw new DemoFailedException(
          "expected " + commands + " keys on each node, found " + summaries.get(0).keys());
    }
    say("   all replicas are equal; the demonstration took %s", since(startNanos));
  }

  private void printNextSteps() {
    heading("Next: run a cluster of three processes yourself");
    String members = "1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003";
    for (int id = 1; id <= 3; id++) {
      say(
          "   java -jar paxos-examples/target/kv-server.jar --id %d --data /tmp/kv%d --port 637%d"
              + " --status-port 808%d --members %s",
          id, id, id, id, members);
    }
    say("   redis-cli -p 6371 set colour red; redis-cli -p 6372 get colour");
    say("   redis-cli -p 6373 info replication");
    say("   Then open http://localhost:8081/ in a browser, and kill any one of the processes with");
    say("   kill -9. paxos-examples/README.md explains more.");
  }

  private void heading(String title) {
    out.println();
    out.println(title);
  }

  private void say(String format, Object... values) {
    out.println(String.format(Locale.ROOT, format, values));
  }

  private static String since(long beganNanos) {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - beganNanos);
    return String.format(Locale.ROOT, "%.1f s", elapsed.toMillis() / 1000.0);
  }
}

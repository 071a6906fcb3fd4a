package io.github.multipaxos.testkit.simulation.identity;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.StartRefusedException;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.testkit.simulation.site.Site;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One machine: its address, its own directory, its usual options, and a supervisor that starts the
 * node again when it has stopped.
 */
final class Machine {

  private final Machines site;
  private final Member self;
  private final PaxosConfig config;
  private final Directory own;
  private Options usual;
  private Options options;
  private Directory directory;
  private @Nullable LedgerNode process;
  private @Nullable Usurpation usurpation;
  private boolean isSwitchedOff;
  private boolean wasMistakenForUsurper;
  private String lastProblem = "";

  /** Adds a machine to the site. Its node is not started yet. */
  Machine(Machines site, Member self, PaxosConfig config, Options usual, Directory own) {
    this.site = site;
    this.self = self;
    this.config = config;
    this.usual = usual;
    this.options = usual;
    this.own = own;
    this.directory = own;
    site.add(this);
  }

  Member self() {
    return self;
  }

  NodeId id() {
    return self.id();
  }

  PaxosConfig config() {
    return config;
  }

  Options usualOptions() {
    return usual;
  }

  /** Restarts the node with options that it keeps from now on. */
  void reconfigure(Options next) {
    site.tell(this + " is restarted for good, " + next);
    usual = next;
    restartWith(next);
  }

  Options options() {
    return options;
  }

  Directory ownDirectory() {
    return own;
  }

  /** Returns the directory that is mounted. */
  Directory directory() {
    return directory;
  }

  Optional<LedgerNode> process() {
    return Optional.ofNullable(process);
  }

  /** Returns whether the machine is in use, with its own directory and its usual options. */
  boolean isAsUsual() {
    return !isSwitchedOff && directory.equals(own) && options.equals(usual);
  }

  /** Returns whether a node of that cluster runs here. */
  boolean runsFor(Cluster cluster) {
    return process != null && directory.belongsTo(cluster);
  }

  /** Starts the node, unless it runs or the machine is switched off. */
  void start() {
    if (process != null || isSwitchedOff) {
      return;
    }
    LedgerNode started = new LedgerNode(site, this);
    process = started;
    if (usurpation != null) {
      usurpation.onStart(started);
    }
    try {
      started.start();
    } catch (IOException e) {
      onStopped(StartRefusedException.kindOf(e), "does not start: " + e.getMessage());
    }
  }

  /** Kills the process, and starts another one after {@code nanos}. */
  void restartAfter(long nanos) {
    kill();
    site.timeline().after(nanos, this::start);
  }

  /** Restarts the node with other options. */
  void restartWith(Options next) {
    options = next;
    restartAfter(site.random().tailed(20 * Site.MILLIS, 200 * Site.MILLIS));
  }

  /** Restarts the node on an empty directory, although {@code cluster} counts on its own. */
  void restartEmpty(Cluster cluster, Options next) {
    restartWith(next);
    directory = Directory.usurping(site);
    usurpation = new Usurpation(site, cluster, this);
  }

  /** Restarts the node with its own directory and its usual options, unless it has them. */
  void correct() {
    if (!isSwitchedOff && !isAsUsual()) {
      site.tell(this + " is started as usual");
      restartWith(usual);
      directory = own;
      usurpation = null;
    }
  }

  /** Ends the process permanently. */
  void switchOff() {
    if (!isSwitchedOff) {
      site.tell(this + " is switched off");
      isSwitchedOff = true;
      kill();
    }
  }

  private void kill() {
    LedgerNode ended = process;
    if (ended != null) {
      process = null;
      ended.end();
      site.network().kill(self.address());
      directory.crash();
    }
  }

  /** Called when the node has voted, or has given a client an answer that needs a quorum. */
  void onActed(String how) {
    if (usurpation != null) {
      usurpation.onActed(how);
    }
  }

  /**
   * Checks invariant I18 when the node has stopped by itself: no mistake elsewhere stops a voter.
   */
  void onStopped(Stop.Kind kind, String problem) {
    if (!problem.equals(lastProblem)) {
      site.tell(this + " " + problem);
    }
    lastProblem = problem;
    site.count(directory.isUsurper() ? "usurper stopped" : "other node stopped");
    boolean isTold = kind == Stop.Kind.SECOND_CLUSTER;
    if (isTold && usurpation != null) {
      usurpation.onTold();
    } else if (isTold && directory.equals(own) && mayBeMistakenForUsurper()) {
      site.count("first member with founding options stopped");
      if (wasMistakenForUsurper) {
        site.machines(this::isCallingStranger).forEach(Machine::switchOff);
      }
      wasMistakenForUsurper = true;
      reconfigure(usual.existing()); // as its message says
    } else if (isAsUsual() && own.owner().filter(it -> it.countsOn(id(), own)).isPresent()) {
      site.fail("I18", this + ", a voter with its own directory and options, " + problem);
    }
    restartAfter(site.random().tailed(Site.SECONDS, 2 * Site.SECONDS));
  }

  /**
   * Returns whether this node cannot tell the call of a stranger from that of a cluster whose
   * member it was: it knows no voter but the first members, and its options may found a cluster, or
   * did so when a stranger first called.
   */
  private boolean mayBeMistakenForUsurper() {
    return (options.mayFound() || wasMistakenForUsurper)
        && process().filter(LedgerNode::knowsLaterVoter).isEmpty();
  }

  /** Returns whether a node that no cluster counts on has this address in its list for good. */
  private boolean isCallingStranger(Machine other) {
    return other.usual.members().all().contains(self)
        && !other.own.owner().equals(own.owner())
        && other.own.owner().filter(it -> it.countsOn(other.id(), other.own)).isEmpty();
  }

  @Override
  public String toString() {
    return "node " + self.host();
  }
}
